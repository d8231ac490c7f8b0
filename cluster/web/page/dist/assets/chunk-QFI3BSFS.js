function e(t,r){let n=new Map;for(let o of t)n.set(r(o),[...n.get(r(o))??[],o]);return[...n.values()]}export{e as a};
