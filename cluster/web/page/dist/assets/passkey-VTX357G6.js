import{a,b,c,d}from"./chunk-FNFHRO6B.js";import"./chunk-JY7QN3XS.js";import"./chunk-SWBCF52C.js";import"./chunk-3LNQOOEA.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
