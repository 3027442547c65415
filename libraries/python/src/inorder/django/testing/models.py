"""Without this module, Django would send the app no signals about migrations."""
