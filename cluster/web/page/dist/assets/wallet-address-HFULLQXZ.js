import{a}from"./chunk-26KQFBCQ.js";import"./chunk-NOSUTU5H.js";import"./chunk-7A66QWDV.js";import"./chunk-5KD26EHA.js";import"./chunk-6BYCCFAX.js";export{a as WalletAddress};
