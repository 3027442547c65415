mail:
  kinds: [order.*]
  webhook:
    url: http://127.0.0.1:22099/mail
    secrets: [whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw]
