import{a}from"./chunk-S3ITOW5Q.js";import"./chunk-3F7Z6WTU.js";import"./chunk-XUZFRRU7.js";export{a as qrCode};
