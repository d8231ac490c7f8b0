import{a}from"./chunk-UCL6WK3S.js";import"./chunk-XNVEAAFR.js";import"./chunk-DC3LDQAS.js";import"./chunk-LAGSOJ2G.js";export{a as WalletAddress};
