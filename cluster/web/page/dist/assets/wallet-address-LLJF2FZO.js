import{a}from"./chunk-XJH7R6IT.js";import"./chunk-7MWRRYLM.js";import"./chunk-WHXZDEEL.js";import"./chunk-LAGSOJ2G.js";export{a as WalletAddress};
