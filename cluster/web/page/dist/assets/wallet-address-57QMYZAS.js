import{a}from"./chunk-YEW6NQ7W.js";import"./chunk-F3JJXRSR.js";import"./chunk-AXAU6REO.js";import"./chunk-VUF6RYCN.js";export{a as WalletAddress};
