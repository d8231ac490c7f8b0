import{a}from"./chunk-Q35CEZLA.js";import"./chunk-S3ITOW5Q.js";import"./chunk-3F7Z6WTU.js";import"./chunk-XUZFRRU7.js";export{a as WalletAddress};
