import{a}from"./chunk-HC5MIN2O.js";import"./chunk-3W3IKAJF.js";import"./chunk-4PZDRIHS.js";import"./chunk-EW5OMJWM.js";export{a as WalletAddress};
