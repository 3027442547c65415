import os

INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth", "inorder.django", "inorder.django.testing", "shop"]
DATABASES = {
    "default": {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": "library",
        "HOST": "127.0.0.1",
        "PORT": os.environ["TEST_DATABASE_PORT"],
        "USER": "tester",
    }
}
