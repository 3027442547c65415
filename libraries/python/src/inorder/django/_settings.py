from django.conf import settings
from django.core.exceptions import ImproperlyConfigured

_DEFAULTS = {"DATABASE": "default", "OUTBOX": "outbox", "INBOX": "inbox"}


def setting(name: str) -> str:
    """Returns the present value of a key in the optional setting INORDER."""
    given = getattr(settings, "INORDER", {})
    if unknown := given.keys() - _DEFAULTS.keys():
        raise ImproperlyConfigured(f"The setting INORDER has no key {unknown.pop()}, only {[*_DEFAULTS]}")
    return str(given.get(name, _DEFAULTS[name]))
