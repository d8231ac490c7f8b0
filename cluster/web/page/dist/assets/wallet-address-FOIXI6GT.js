import{a}from"./chunk-PJ5FOLCO.js";import"./chunk-Y5R22FTK.js";import"./chunk-HGVYHV7Q.js";import"./chunk-QR4VDYGK.js";export{a as WalletAddress};
