import{a,b,c,d}from"./chunk-G5KPPTUJ.js";import"./chunk-DJAVFXOG.js";import"./chunk-FYVAVWCG.js";import"./chunk-L5WODPR3.js";export{a as Unsupported,b as createPasskey,d as request,c as unlock};
