import{a}from"./chunk-MN6ZFH24.js";import"./chunk-CV3AKEPJ.js";import"./chunk-RMJZZPJO.js";import"./chunk-TFBKVSUY.js";export{a as WalletAddress};
