import{a,b,c,d}from"./chunk-MV7FCY7O.js";import"./chunk-FJIXVMG7.js";import"./chunk-SFGS3SHI.js";import"./chunk-L5WODPR3.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
