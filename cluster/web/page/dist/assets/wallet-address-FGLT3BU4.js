import{a}from"./chunk-ES33VGVR.js";import"./chunk-CJC3XXOU.js";import"./chunk-SFGS3SHI.js";import"./chunk-L5WODPR3.js";export{a as WalletAddress};
