import{a}from"./chunk-G6VNSI5B.js";import"./chunk-RBT3GY22.js";import"./chunk-6WH3VNN7.js";import"./chunk-QR4VDYGK.js";export{a as WalletAddress};
