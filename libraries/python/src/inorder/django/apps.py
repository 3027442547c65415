from django.apps import AppConfig


class InorderConfig(AppConfig):
    name = "inorder.django"
    label = "inorder"
