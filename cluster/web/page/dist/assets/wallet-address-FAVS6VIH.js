import{a}from"./chunk-LQZBJ2QY.js";import"./chunk-VQRYLDVI.js";import"./chunk-IGIMD7AB.js";import"./chunk-L5WODPR3.js";export{a as WalletAddress};
