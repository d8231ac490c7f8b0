import{a}from"./chunk-HS2TCSVJ.js";import"./chunk-OO4KNJIH.js";import"./chunk-GE2T4DUO.js";import"./chunk-T3U6CBFE.js";export{a as WalletAddress};
