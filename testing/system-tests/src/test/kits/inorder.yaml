name: shop
database: ${UNSET}
upstreams:
  shop: { from: beginning }
  payments: { url: "${UNSET}", from: beginning }
