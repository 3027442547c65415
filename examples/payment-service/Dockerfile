FROM node:24-slim
WORKDIR /application
COPY package.json package-lock.json tsconfig.json schema.sql ./
COPY src src
RUN npm ci --no-audit --no-fund && npm run build && npm prune --omit=dev --no-audit --no-fund
USER node
ENV HOST=0.0.0.0
HEALTHCHECK --start-period=1m --start-interval=500ms CMD ["bash", "-c", "</dev/tcp/127.0.0.1/8080"]
CMD ["node", "target/main.js"]
