import{a}from"./chunk-SK2DY2JQ.js";import"./chunk-ETPKJ6YW.js";import"./chunk-T3U6CBFE.js";export{a as qrCode};
