# The context is the repository's root, because the service links to the TypeScript package.
FROM node:26-slim
COPY . /source
WORKDIR /source/examples/payment-service
RUN for project in ../../libraries/typescript .; do \
      (cd $project && npm ci --no-audit --no-fund && npm run build && npm prune --omit=dev --no-audit --no-fund) || exit 1; \
    done
USER node
ENV HOST=0.0.0.0
HEALTHCHECK --start-period=1m --start-interval=500ms CMD ["bash", "-c", "</dev/tcp/127.0.0.1/8080"]
CMD ["node", "target/main.js"]
