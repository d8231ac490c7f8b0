import{a as Ad,b as Md,c as Nd,d as Ja,e as Od,f as kl,g as Pd}from"./chunk-JBHCHQS4.js";import{a as Zd,b as Xd,c as ep,d as tp,e as sp,f as np}from"./chunk-5TR4L3WG.js";import{a as Br,b as bt}from"./chunk-ZKKSNP7T.js";import{a as ad,b as Kn,c as Sd,d as Td,e as _d}from"./chunk-SGAAKTPS.js";import{a as Ks,b as gl,c as bl,d as xd,e as Kr,f as pn,g as yl,h as Ed,i as vl,j as qr}from"./chunk-24SWSH5A.js";import{a as sc,b as Ge,c as zr,d as ni,e as Gr,f as Zt,g as Qd}from"./chunk-6FGY4WRZ.js";import{a as zn,c as qs,d as rp}from"./chunk-FZCLLHEJ.js";import{a as jn,b as Id,c as Wd,d as Vd,e as Ud}from"./chunk-APHMPWI7.js";import{a as Xa,b as jd,c as Bd,d as ec,e as ti,f as zd,g as Gd,h as Jd,i as tc,j as si,k as Pt}from"./chunk-FGCC7HHS.js";import{a as Rd,c as wl,e as $l,f as Ye,g as Qa,h as Dd,i as Xo,j as fn,k as Hd,m as ei,n as Yd,o as Fd,p as gt,q as jr,r as Bn,s as Za,t as Kd,u as qd,v as Tl,w as Ht}from"./chunk-37ZAXZML.js";import{a as Z,b as _e,c as D}from"./chunk-VRD6FXUS.js";import{a as Cd,b as Sl,c as qn,d as Ld}from"./chunk-W6SE7CYO.js";import{$ as dd,A as ln,Aa as Fn,B as an,Ba as fl,C as je,Ca as Rs,D as Hs,Da as hl,Ea as wd,F as me,Fa as ml,G as zo,Ga as Jo,H as Q,Ha as $d,I as Be,Ia as Qo,J as cd,Ja as kd,Ka as y,L as ll,La as Zo,M as Mt,Ma as mt,N as ud,O as Me,P as za,Q as Nt,R as Ga,S as Ur,T as Hr,U as Hn,V as Ot,X as Go,Y as Ys,Z as cn,_ as _s,a as T,aa as xs,b as h,ba as pd,c as x,ca as Yr,d as C,da as Fs,e as k,ea as Ut,f as Bo,fa as un,ga as fd,ha as X,i as d,ia as hd,j as ol,ja as al,k as Un,ka as he,l as Ts,la as Fr,ma as cl,n as Le,na as md,oa as gd,p as od,pa as ul,q as xe,qa as dn,r as Ba,ra as dl,s as id,sa as pl,t as Us,u as il,ua as bd,v as Vr,va as yd,w as De,wa as Yn,x as St,xa as Es,y as ld,ya as He,z as ct,za as vd}from"./chunk-6YXEL2WO.js";var op=(t,r,e)=>{let s=new Map;for(let n=r;n<=e;n++)s.set(t[n],n);return s},_l=gl(class extends bl{constructor(t){if(super(t),t.type!==Ks.CHILD)throw Error("repeat() can only be used in text expressions")}dt(t,r,e){let s;e===void 0?e=r:r!==void 0&&(s=r);let n=[],o=[],l=0;for(let c of t)n[l]=s?s(c,l):l,o[l]=e(c,l),l++;return{values:o,keys:n}}render(t,r,e){return this.dt(t,r,e).values}update(t,[r,e,s]){let n=Ed(t),{values:o,keys:l}=this.dt(r,e,s);if(!Array.isArray(n))return this.ut=l,o;let c=this.ut??=[],p=[],m,v,g=0,w=n.length-1,E=0,M=o.length-1;for(;g<=w&&E<=M;)if(n[g]===null)g++;else if(n[w]===null)w--;else if(c[g]===l[E])p[E]=pn(n[g],o[E]),g++,E++;else if(c[w]===l[M])p[M]=pn(n[w],o[M]),w--,M--;else if(c[g]===l[M])p[M]=pn(n[g],o[M]),Kr(t,p[M+1],n[g]),g++,M--;else if(c[w]===l[E])p[E]=pn(n[w],o[E]),Kr(t,n[g],n[w]),w--,E++;else if(m===void 0&&(m=op(l,E,M),v=op(c,g,w)),m.has(c[g]))if(m.has(c[w])){let S=v.get(l[E]),H=S!==void 0?n[S]:null;if(H===null){let Y=Kr(t,n[g]);pn(Y,o[E]),p[E]=Y}else p[E]=pn(H,o[E]),Kr(t,n[g],H),n[S]=null;E++}else vl(n[w]),w--;else vl(n[g]),g++;for(;E<=M;){let S=Kr(t,p[M+1]);pn(S,o[E]),p[E++]=S}for(;g<=w;){let S=n[g++];S!==null&&vl(S)}return this.ut=l,yl(t,p),Un}});var lp="quorumbook";function ap(){try{indexedDB.deleteDatabase(lp)}catch{}}var ip=(t,r)=>new Promise((e,s)=>{let n=indexedDB.open(lp,1);n.onupgradeneeded=()=>n.result.createObjectStore("keys"),n.onerror=()=>s(n.error),n.onsuccess=()=>{n.result.onversionchange=()=>n.result.close();let o=r(n.result.transaction("keys",t).objectStore("keys"));o.onsuccess=()=>e(o.result),o.onerror=()=>s(o.error)}});async function mg(t,r){if(!globalThis.crypto.subtle)throw new Error("Withdrawals need a page that was opened with https.");let e=await ip("readonly",l=>l.get(r));if(!e){e=await crypto.subtle.generateKey({name:"Ed25519"},!1,["sign","verify"]);let l=e;await ip("readwrite",c=>c.put(l,r))}let s=Za(new Uint8Array(await crypto.subtle.exportKey("raw",e.publicKey))),{data:n}=await De("/v1/withdrawal-keys"),o=n.some(l=>l.public_key===s&&(l.expires_at??1/0)>Le());if(!o){await $l(t,r,y.status.vault.chain_id);let l=await ct("/v1/withdrawal-keys/prepare",{public_key:s}),c=JSON.stringify(l.typed_data),p=await t.request({method:"eth_signTypedData_v4",params:[r,c]});await ct("/v1/withdrawal-keys",{registration:l.registration,signature:p})}return{key:e.privateKey,publicKey:s,isNew:!o}}async function cp(t,r,e,s=xe()){let{key:n,publicKey:o,isNew:l}=await mg(t,r),c=l?xe():s,{id:p,challenge:m}=await ct("/v1/withdrawals/prepare",{amount:e,public_key:o}),v=Kd(m),g=Za(new Uint8Array(await crypto.subtle.sign("Ed25519",n,v)));await ct("/v1/withdrawals",{id:p,signature:g},Vr(),c)}var ri={budget:500,days:90},El=864e5,gg=3e4,bg=36e5,xl,yg=0,Xt=()=>xl?.account===y.session?.account?xl?.value:void 0,cs=()=>Xt()?.data.find(t=>t.slot===0&&t.state==="active"&&t.expires_at>Le());async function ut(){let t=y.session.account,r=++yg,e=await De("/v1/approvals");return r>(xl?.request??0)&&(xl={account:t,value:e,request:r}),e.available&&ap(),Ut(),e}function vg(t,r){if(!(t.account===0&&(r.slot==="new"?Number(t.slot)>0:t.slot===(r.slot??0))&&t.ownSubaccount===(r.deposit!==void 0)&&Number(t.moveToSubaccountUsdc)===Number(r.deposit??0)&&Number(t.budgetUsdc)===Number(r.budget)&&Number(t.periodSeconds)*1e3>=El&&Math.abs(Number(t.expiry)/1e6-Number(r.expires_at))<1e3))throw new Error("The server has prepared another approval than yours. Nothing was signed.")}async function oi(t,r,e){let s=y.session.address,n=await ct("/v1/approvals/prepare",r),{approval:o,chain_id:l,transaction:c}=n;t===fn&&vg(n.typed_data.message,r),l&&await $l(t,s,l);let p;l&&c&&await Tl(t,s)?await Nd(t,l,[c],e):p=await t.request({method:"eth_signTypedData_v4",params:[s,JSON.stringify(n.typed_data)]});let m=Le()+(p?gg:bg);for(;;)try{let v=await ct("/v1/approvals",{approval:o,signature:p});return await ut(),v}catch(v){if(!(v instanceof Us)||v.status==="rejected"||Le()>m)throw v;await Ad()}}var nc=(t,r)=>({budget:t.toFixed(2),expires_at:Le()+Math.round(r*El)});async function Rl(t){await an(`/v1/approvals/${t}`),await ut()}var wg=36e5,rc="agent-name",us=t=>t.state!=="ended",As=()=>Xt()?.data?.filter(t=>t.subaccount).sort((t,r)=>Number(us(r))-Number(us(t))||r.expires_at-t.expires_at),Gn=t=>t.keys[0]?.label||us(t)&&Ye[rc]||`Agent ${t.slot}`;async function Al(t,r){let{slot:e}=t,s=await ct("/v1/api-keys",{label:r,scopes:["read","trade"],slot:e});delete Ye[rc];for(let{id:n}of t.keys)await an(`/v1/api-keys/${n}`);return await ut().catch(()=>{}),{name:r,slot:e,key:`${s.key.id}:${s.secret}`}}async function up(t,{name:r,amount:e,hours:s,budget:n},o,l){let c=o&&await Al(o,r);o||(Ye[rc]=r);let p=()=>({slot:o?.slot??"new",deposit:Hn(e),budget:Hn(n),expires_at:Le()+Math.round(s*wg)}),m=await _d(()=>oi(t,p(),l));return c&&m.account===o.account?c:Al(m,r)}var $g=5,dp=24*366,kg=64,hn,oc,ic,Ml,ds=class extends X{constructor(){super(...arguments);x(this,hn);this.name="";this.amount="50";this.hours="24";this.waits="";this.trouble="";x(this,Ml,async e=>{e.preventDefault();let s=k(this,hn,ic).call(this);if(!(typeof s=="string"||this.waits)){this.waits="Confirm in your wallet",this.trouble="";try{let n=As()?.find(c=>c.slot===this.ended?.slot),o=()=>{this.waits="The network confirms, as for a deposit"},l=await up(gt(),s,n,o);this.name="",this.budget=void 0,this.dispatchEvent(new CustomEvent("key",{detail:l}))}catch(n){await ut().catch(()=>{});let l=As()?.some(c=>us(c)&&Gn(c)===s.name)?` ${s.name} has its cash. Choose \u201CNew key\u201D to finish, or \u201CStop\u201D to get it back.`:"";this.trouble=Ht(n)+l}this.waits=""}})}willUpdate(e){e.has("ended")&&(this.name=this.ended?Gn(this.ended):"")}render(){let e=k(this,hn,ic).call(this),s=(n,o,l)=>d`<div>
        <label for="agent-${n}"><b>${o}</b></label>
        <input
          type="text"
          id="agent-${n}"
          aria-describedby="agent-${n}-hint"
          inputmode=${n==="name"?"text":"decimal"}
          maxlength=${kg}
          autocomplete="off"
          .value=${n==="budget"?h(this,hn,oc):this[n]}
          ?disabled=${!!this.waits}
          @input=${({target:c})=>this[n]=c.value}
        />
        <small id="agent-${n}-hint">${l}</small>
      </div>`;return d`<form class="panel money" aria-labelledby="agent-form" @submit=${h(this,Ml)}>
      <h2 id="agent-form">${this.ended?`Start ${Gn(this.ended)} again`:"New agent"}</h2>
      ${s("name","Name","Such as \u201Cscout\u201D. Other traders don\u2019t see it.")}
      ${s("amount",`Amount in ${zo()}`,"Moves from your cash to the agent. It cannot lose more.")}
      ${s("hours","Hours until it ends","Then its orders are cancelled, and its cash returns.")}
      ${s("budget",`Budget in ${zo()} a day`,"The most that it may buy for. Selling never counts.")}
      <div>
        <button class="main" ?disabled=${!!this.waits||typeof e=="string"}>
          ${this.waits||(typeof e=="string"?e:`Sign and give it ${Q(e.amount)}`)}
        </button>
        ${this.ended?d`<button type="button" @click=${()=>this.dispatchEvent(new Event("cancel"))}>Cancel</button>`:""}
        <p class="soft" role="alert">${this.trouble}</p>
      </div>
    </form>`}};hn=new WeakSet,oc=function(){let e=Ot(this.amount);return this.budget??(e?Hs($g*e):"")},ic=function(){let[e,s,n,o]=[this.name.trim(),Ot(this.amount),Ot(this.hours),Ot(h(this,hn,oc))];return gt()?e?/^\d+$/.test(e)?"Use a letter in the name":As()?.some(l=>us(l)&&Gn(l)===e)?"An agent has this name":s?s>Number(y.balances?.cash??1/0)?"Not enough cash":!n||n>dp?`Enter up to ${dp} hours`:o?{name:e,amount:s,hours:n,budget:o}:"Enter a budget":"Enter an amount":"Enter a name":"Open the wallet first"},Ml=new WeakMap,T([_e({attribute:!1})],ds.prototype,"ended",2),T([D()],ds.prototype,"name",2),T([D()],ds.prototype,"amount",2),T([D()],ds.prototype,"hours",2),T([D()],ds.prototype,"budget",2),T([D()],ds.prototype,"waits",2),T([D()],ds.prototype,"trouble",2),ds=T([Z("agent-form")],ds);var pp=["-P","-m","quorumbook.client.agent"],Sg={mcp:"Most clients",openclaw:"OpenClaw",shell:"Shell"},Tg={mcp:"Add this to claude_desktop_config.json, .mcp.json, ~/.cursor/mcp.json, or the settings of another MCP client.",openclaw:"Run this in a terminal. The second command installs the skill.",shell:"Run this in a terminal, for the example agents or your own program."},fp=t=>/^[\w@%+=:,./-]+$/.test(t)?t:`'${t.replaceAll("'",`'"'"'`)}'`,Jr,hp,mp,Ms=class extends X{constructor(){super(...arguments);x(this,Jr);this.client="mcp";this.python="python3";this.realMoney=!1;this.confirms=!1;this.copied=""}firstUpdated(){this.querySelector("h2").focus()}render(){let e=k(this,Jr,hp).call(this),s=(o,l,c)=>d`<label class="option"
        ><input type="checkbox" .checked=${this[o]} @change=${()=>this[o]=!this[o]} /><span
          ><b>${l}</b><br /><small>${c}</small></span
        ></label
      >`,n=y.status?.test_wallet||y.status?.play?"Not needed here: this exchange has play money.":"This exchange has real money. Without this, the agent can only read.";return d`<section class="panel agent-setup" aria-labelledby="agent-setup">
      <div>
        <h2 id="agent-setup" tabindex="-1">Connect ${this.made.name}</h2>
        <p>Its key is shown only this once. Whoever has it can trade with the agent’s cash.</p>
      </div>
      <div>
        <label for="agent-python"><b>Python on the agent’s computer</b></label>
        <input
          type="text"
          id="agent-python"
          aria-describedby="agent-python-hint"
          autocomplete="off"
          spellcheck="false"
          .value=${this.python}
          @input=${({target:o})=>this.python=o.value}
        />
        <small id="agent-python-hint">
          Version 3.11 or later, after <code>pip install './quorumbook-client[agent]'</code> in Quorumbook’s source
          folder. For a virtual environment, give the full path of its Python.
        </small>
      </div>
      ${s("realMoney","Allow orders with real money",n)}
      ${s("confirms","Ask me before each order","If the client cannot ask, such as OpenClaw, every order fails.")}
      <div class="scroll">${Br("client","Client",Sg,this.client,o=>this.client=o)}</div>
      <div id="client-panel" role="tabpanel" aria-labelledby="client-${this.client}">
        <small>${Tg[this.client]}</small>
        <pre>${e}</pre>
      </div>
      <div class="actions">
        <button class="main" @click=${()=>k(this,Jr,mp).call(this,e)}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
        <button @click=${()=>this.dispatchEvent(new Event("done"))}>I have saved it</button>
      </div>
    </section>`}};Jr=new WeakSet,hp=function(){let e=this.python.trim()||"python3",s=[...pp,...this.realMoney?["--real-money"]:[],...this.confirms?["--confirm"]:[]],n={QUORUMBOOK_URL:location.origin,QUORUMBOOK_AGENT_KEY:this.made.key},o={quorumbook:{command:e,args:s,env:n}};return this.client==="mcp"?JSON.stringify({mcpServers:o},null,2):this.client==="shell"?Object.entries(n).map(([l,c])=>`export ${l}=${fp(c)}`).join(`
`):["openclaw config patch --stdin <<'END'",JSON.stringify({mcp:{servers:o}}),"END",`openclaw skills install "$(${fp(e)} ${pp.join(" ")} --skill)" --force`].join(`
`)},mp=async function(e){try{await navigator.clipboard.writeText(e),this.copied=e}catch{getSelection()?.selectAllChildren(this.querySelector("pre"))}},T([_e({attribute:!1})],Ms.prototype,"made",2),T([D()],Ms.prototype,"client",2),T([D()],Ms.prototype,"python",2),T([D()],Ms.prototype,"realMoney",2),T([D()],Ms.prototype,"confirms",2),T([D()],Ms.prototype,"copied",2),Ms=T([Z("agent-setup")],Ms);var _g=3e3,xg={agent_spend_exceeded:"That is above its budget.",agent_order_too_large:"That is above its largest order.",agent_market_not_allowed:"It may not trade in that market.",agent_may_only_tighten:"It cannot raise its own limits.",approval_ended:"It had ended.",insufficient_funds:"It has not enough cash.",owner_required:"An agent may only trade.",terms_not_accepted:"You have not accepted the exchange\u2019s current terms. Any market\u2019s order form shows them."},Jn,Qr,Zr,dt,lc,gp,bp,yp,vp,wp,ac,js=class extends X{constructor(){super(...arguments);x(this,dt);this.busy=0;this.trouble={slot:0,text:""};this.outdated="";x(this,Jn,new Map);x(this,Qr);x(this,Zr)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(h(this,Zr))}willUpdate(){Zt("Agents"),y.session?.account!==h(this,Qr)&&(C(this,Qr,y.session?.account),this.made=this.ended=void 0,h(this,Jn).clear(),k(this,dt,lc).call(this))}render(){return d`<h1>Agents</h1>
      <p class="agents-intro">
        Let an AI agent trade with cash of its own. It never sees your wallet, and it cannot lose more than you give it.
      </p>
      <p class="soft" role="status">${this.outdated}</p>
      ${k(this,dt,gp).call(this)}`}};Jn=new WeakMap,Qr=new WeakMap,Zr=new WeakMap,dt=new WeakSet,lc=async function(){if(h(this,Qr)){try{await ut();for(let e of As()??[])!us(e)&&h(this,Jn).has(e.slot)||h(this,Jn).set(e.slot,(await De(`/v1/approvals/${e.slot}/refusals`)).data);this.outdated=""}catch(e){this.outdated=`This list is not up to date. ${Pt(je(e))}`}this.requestUpdate(),clearTimeout(h(this,Zr)),this.isConnected&&C(this,Zr,setTimeout(()=>k(this,dt,lc).call(this),_g))}},gp=function(){let[{session:e},s,{made:n}]=[y,As(),this],o=()=>this.dispatchEvent(new Event("connect",{bubbles:!0}));return e&&!e.address?d`<p class="empty">
        <button class="main" @click=${o}>${me?"Join":"Connect a wallet"} to create an agent</button>
      </p>`:e&&!e.account?d`<p class="empty">
        <a href="/portfolio">${me?"Get your play money":"Deposit cash"}</a> first. An agent gets a part of
        it.
      </p>`:s?Xt().available?d`<div class="split agents">
      <div>
        ${n&&qr(n,d`<agent-setup .made=${n} @done=${()=>this.made=void 0}></agent-setup>`)}
        ${s.length?"":d`<p class="panel empty">You have no agents yet.</p>`}
        ${_l(s,l=>l.slot,l=>k(this,dt,bp).call(this,l))}
      </div>
      <agent-form
        .ended=${this.ended}
        @cancel=${()=>this.ended=void 0}
        @key=${({detail:l})=>[this.made,this.ended]=[l,void 0]}
      ></agent-form>
    </div>`:d`<p class="empty">This exchange does not offer agents yet.</p>`:Zo(4)},bp=function(e){let{slot:s,subaccount:n}=e,[o,l,c]=[Gn(e),Mt(n.result),us(e)],p=(m,v,g="")=>d`<div>
        <dt>${m}</dt>
        <dd class=${g}>${v}</dd>
      </div>`;return d`<article class="panel agent" aria-labelledby="agent-${s}">
      <div class="bar">
        <div>
          <h2 id="agent-${s}">${o}</h2>
          <small>${c?`Runs until ${_s(e.expires_at)}`:"Ended"} · got ${Q(n.deposited)}</small>
        </div>
        <div class="actions">${k(this,dt,yp).call(this,e,o)}</div>
      </div>
      <dl class="totals">
        ${p("Result",l.text,l.tone)}
        ${c?p("Cash",Q(n.cash)):p("Returned to you",Q(n.returned))}
        ${p("In shares",Q(n.positions_value))}
        ${c?p("Budget left",Q(e.remaining)):""}
      </dl>
      ${Number(n.shares_without_bid)?d`<p>Nobody else bids for ${Me(n.shares_without_bid)} of its shares now, so they count as nothing.</p>`:""}
      ${k(this,dt,vp).call(this,e)} ${k(this,dt,wp).call(this,h(this,Jn).get(s))}
      ${this.trouble.slot===s?d`<p role="alert">${this.trouble.text}</p>`:""}
    </article>`},yp=function(e,s){let{slot:n}=e,o=()=>{this.ended=e,this.querySelector("#agent-amount")?.focus()},l=async()=>{e.keys.length&&!confirm(`The key that ${s} has now will stop working.`)||(this.made=await Al(e,s))},c=async()=>{await Rl(n),this.made?.slot===n&&(this.made=void 0)};return us(e)?d`<button ?disabled=${this.busy===n} @click=${()=>k(this,dt,ac).call(this,n,l)}>New key</button>
      <button class="main" ?disabled=${this.busy===n} @click=${()=>k(this,dt,ac).call(this,n,c)}>Stop</button>`:d`<button @click=${o}>Start again</button>`},vp=function(e){return e.state==="other_broker"?d`<p>It cannot trade, because the exchange has replaced its key. Stop it, and its cash returns.</p>`:us(e)?e.keys.length?"":d`<p><b>It has no key yet.</b> Choose “New key” to finish, or “Stop” to get its cash back.</p>`:Number(e.subaccount.positions_value)||Number(e.subaccount.shares_without_bid)?d`<p>Its shares pay out to you when their markets resolve. Start it again to have it sell them.</p>`:""},wp=function(e){return e?e.length?d`<details>
      <summary>${e.length} refused ${e.length===1?"attempt":"attempts"}</summary>
      <ul>
        ${e.map(({at:s,action:n,code:o,message:l})=>d`<li>
              <small>${Ys(s)}</small><br />Tried to ${n}. <b>${xg[o]??Pt(l)}</b>
            </li>`)}
      </ul>
    </details>`:d`<small>No refused attempts.</small>`:""},ac=async function(e,s){this.busy=e,this.trouble={slot:0,text:""},await s().catch(n=>this.trouble={slot:e,text:`${Pt(je(n))} Try again.`}),this.busy=0},T([D()],js.prototype,"made",2),T([D()],js.prototype,"ended",2),T([D()],js.prototype,"busy",2),T([D()],js.prototype,"trouble",2),T([D()],js.prototype,"outdated",2),js=T([Z("agents-page")],js);var $p=3650,ii,li,Nl,Ol,Bs=class extends X{constructor(){super(...arguments);this.budget=Hs(cs()?.budget??ri.budget);this.days=String(ri.days);this.waits="";this.trouble="";this.closed=()=>{};x(this,ii,!1);x(this,li,()=>this.querySelector("dialog").close());x(this,Nl,()=>{this.remove(),this.closed(h(this,ii))});x(this,Ol,async e=>{e.preventDefault(),this.waits="Confirm in your wallet",this.trouble="";try{let s=nc(Ot(this.budget),Ot(this.days));await oi(gt(),s,()=>this.waits="The network confirms, as for a deposit"),C(this,ii,!0),h(this,li).call(this)}catch(s){this.trouble=Ht(s)}this.waits=""})}firstUpdated(){ad(this.querySelector("dialog"))}render(){let[e,s]=[Ot(this.budget),Ot(this.days)],n=gt()?e?!s||s>$p?`Enter up to ${$p} days`:"":"Enter an amount":"Open the wallet first",o=(l,c)=>d`<label for="approval-${l}"><b>${c}</b></label>
        <input
          type="text"
          id="approval-${l}"
          inputmode="decimal"
          autocomplete="off"
          .value=${this[l]}
          ?disabled=${!!this.waits}
          @input=${({target:p})=>this[l]=p.value}
        />`;return d`<dialog class="panel" aria-labelledby="approval" @close=${h(this,Nl)}>
      <form class="money" @submit=${h(this,Ol)}>
        <div class="bar">
          <h2 id="approval">Set your trading limit</h2>
          <button type="button" class="close" aria-label="Close" @click=${h(this,li)}>✕</button>
        </div>
        <p>
          With one signature, you let this site place your orders up to a daily limit, and send your cash to your own
          wallet. Purchases and sales both count. Signing costs nothing.
        </p>
        <div>
          ${o("budget",`Limit in ${zo()} a day`)} ${o("days","Days until it ends")}
          <button class="main" ?disabled=${!!(this.waits||n)}>
            ${this.waits||n||"Approve in your wallet"}
          </button>
          <p class="note" role="alert">${this.trouble}</p>
        </div>
      </form>
    </dialog>`}};ii=new WeakMap,li=new WeakMap,Nl=new WeakMap,Ol=new WeakMap,T([D()],Bs.prototype,"budget",2),T([D()],Bs.prototype,"days",2),T([D()],Bs.prototype,"waits",2),T([D()],Bs.prototype,"trouble",2),Bs=T([Z("approval-dialog")],Bs);var ai=()=>new Promise(t=>{let r=new Bs;r.closed=t,document.body.append(r)});async function Xr(){let t=gt();return!t||t===fn||Xt()?.required&&!Bn(t)?ai():(await oi(t,nc(ri.budget,ri.days)),!0)}var Eg="1000";async function cc(t){await qd(t),Bn(t)&&(y.session?.account||await kl(t,Eg,()=>{}),(await ut()).required&&!cs()&&await Xr())}function Rg(){let t=encodeURIComponent(location.href),r={MetaMask:`https://metamask.app.link/dapp/${location.host}${location.pathname}`,"Coinbase Wallet":`https://go.cb-w.com/dapp?cb_url=${t}`,"Trust Wallet":`https://link.trustwallet.com/open_url?coin_id=60&url=${t}`};return d`<p>On a phone, open this page in a wallet app. On a computer, install a wallet’s extension.</p>
    ${Object.entries(r).map(([e,s])=>d`<a class="button" href=${s} rel="noreferrer">Open in ${e}</a>`)}`}function Ag(){let t=new URL(location.href);return t.hostname="localhost",["127.0.0.1","[::1]"].includes(location.hostname)?d`<p>Passkeys do not work at this address. <a href=${t.href}>Open the page on localhost</a> for them.</p>`:d`<p>This browser cannot use passkeys here. Try Safari or Chrome, at an address with https and a name.</p>`}var ci,Ns,kp,Pl,eo,Cl,Sp,Qn=class extends X{constructor(){super(...arguments);x(this,Ns);this.waits="";this.isUnsupported=!1;this.trouble="";x(this,ci);x(this,eo,()=>this.querySelector("dialog")?.close());x(this,Cl,e=>{e.target===e.currentTarget&&h(this,eo).call(this)})}updated(){let e=y.session?.account;e&&e!==h(this,ci)&&ut().catch(()=>{}),C(this,ci,e)}open(){this.trouble="",ei()&&Sl(import("./passkey-XVNHIO2R.js")).catch(()=>{}),this.querySelector("dialog")?.showModal()}render(){let e=Fd();return d`<dialog class="panel connect" aria-labelledby="connect" @click=${h(this,Cl)}>
      <div class="bar">
        <h2 id="connect">Connect a wallet</h2>
        <button class="close" aria-label="Close" @click=${h(this,eo)}>✕</button>
      </div>
      <p>Your wallet proves who you are. Connecting it costs nothing and moves no money.</p>
      ${ei()?k(this,Ns,kp).call(this):y.status?.passkeys?Ag():""}
      ${e.map(s=>k(this,Ns,Pl).call(this,s.name,Bn(s)?"Getting play money\u2026":"Waiting for the wallet\u2026",()=>s,!ei()))}
      ${y.status?.test_wallet?d`<small>The test wallet has play money of this development chain. This browser keeps it.</small>`:""}
      <p class="note" role="alert">${this.trouble}</p>
      ${this.isUnsupported||!(e.length||ei())?Rg():""}
    </dialog>`}};ci=new WeakMap,Ns=new WeakSet,kp=function(){let[e,s]=["Waiting for the passkey\u2026",Yd()],n=k(this,Ns,Pl).call(this,"Sign up with a passkey",e,Hd,!s),o=k(this,Ns,Pl).call(this,"Log in with your passkey",e,()=>fn,s);return d`${s?[o,n]:[n,o]}
      <small>
        ${s?"Signing up again makes another, empty wallet.":"A passkey makes a wallet with your fingerprint, face or PIN. You need no app."}
      </small>`},Pl=function(e,s,n,o){return d`<button
      class=${o?"main":""}
      ?disabled=${!!this.waits}
      @click=${()=>k(this,Ns,Sp).call(this,e,n)}
    >
      ${this.waits===e?s:e}
    </button>`},eo=new WeakMap,Cl=new WeakMap,Sp=async function(e,s){this.waits=e,this.trouble="";try{await cc(await s()),h(this,eo).call(this)}catch(n){this.trouble=Ht(n),this.isUnsupported||=wl(n)==="passkey_unsupported"}this.waits=""},T([D()],Qn.prototype,"waits",2),T([D()],Qn.prototype,"isUnsupported",2),T([D()],Qn.prototype,"trouble",2),Qn=T([Z("connect-dialog")],Qn);var Ll=t=>t.find(({event_kind:r,result:e,proposal:s})=>r!=="independent"&&Fn(e??s?.price??null)==="yes");function Dl(t){let r=Ll(t),e=r?.proposal&&{...r.proposal,price:"0"};return t.map(s=>e&&s.state==="closed"&&!s.proposal?{...s,proposal:e}:s)}var uc=({source:t,source_url:r})=>/^https?:/i.test(r)?d`<a href=${r} rel="noreferrer nofollow" target="_blank">${t||r}</a>`:t;function Mg(t){let{state:r,result:e,proposal:s}=t,n=hd(t);if(n)return`${al(n)}.`;if(e!==null){if(r==="resolved"&&Fn(e))return"Shares of the right answer were paid out into the cash of their owners.";let[o,l]=[Q(100*Number(e)),Q(100-100*Number(e))];return`Every 100 shares of ${he(t,"yes")} paid ${o}, and of ${he(t,"no")} ${l}, whatever they had cost.`}return r!=="closed"?"The answer is final. One moment\u2026":s?s.disputed?"The proposed answer is disputed. Somebody else decides.":`${s.cancels?"All bets are refunded":"It becomes final"}${s.final_at?` on ${_s(s.final_at)}`:""}, unless this is disputed or corrected.`:"Trading is over. The answer has not been proposed yet."}function Tp(t,r){let e=y.position(t.id),s=["yes","no"].filter(o=>Number(e?.[o])).map(o=>`${Me(e[o])} ${he(t,o)}`),n=r.length>1&&!fl(t)&&Ll(r);return d`<section class="panel answer outcome" aria-label="Answer">
    <small>${dn(t)}</small>
    <h2>${Rs(t)}</h2>
    ${n?d`<p>${n.result?"Winner":"Proposed winner"}: <b>${n.name}</b></p>`:""}
    <p>${Mg(t)}</p>
    ${s.length?d`<p>You hold ${s.join(" and ")}.</p>`:""}
    ${t.source?d`<small>Source: ${uc(t)}</small>`:""}
    <a class="button" href="/portfolio">Your portfolio</a>
  </section>`}var Ng=1e4,_p=new Map,dc,xp;function Ep(t){return dc??=y.stream.subscribe("live_prices",void 0,({data:r})=>{for(let e of r)_p.set(e.series,e);un()}),clearTimeout(xp),xp=setTimeout(()=>{dc?.(),dc=void 0},Ng),_p.get(t)}var ui=1e3,Og=6e4,Pg=15e3,pc=new Map;async function fc(t,r=1){let e=pc.get(t)??{askedAt:0,waits:!1};pc.set(t,Object.assign(e,{askedAt:xe(),waits:!0}));try{return e.series=await St(`/v1/series/${encodeURIComponent(t)}`,r)}finally{e.waits=!1,un()}}function di(t){let{series:r,askedAt:e=-1/0,waits:s=!1}=pc.get(t)??{},n=Le(),o=r?Math.min(Og,Math.max(ui,(n-Cg(r,n))/10)):3*ui;return!s&&xe()-e>=o&&fc(t).catch(()=>{}),fd(ui-n%ui),r}function Cg({current:t,past:r},e){let{starts_at:s,ends_at:n}=t.series;return e>=n?n:t.markets.every(o=>He(y.fresh(o)))?e-10*ui:e>=s&&t.markets.some(o=>o.price_to_beat===null)?s:r.find(({results:o})=>o.includes(null))?.ends_at??0}function to({series:t},r){let[e,{starts_at:s,ends_at:n}]=[Le(),t],[o,l]=e<s?["Starts in",s-e]:["Ends in",n-e],c=l>0&&!He(r);return d`<dl class="period">
    <div>
      <dt>Price to beat</dt>
      <dd>${r.price_to_beat?Yr(r.price_to_beat):e<s?"At the start":"\u2013"}</dd>
    </div>
    ${c?Lg(Ep(t.name),r.price_to_beat,s):""}
    <div>
      <dt>${c?o:"Ended"}</dt>
      <dd><span role="timer">${c?pd(l):xs(n)}</span></dd>
    </div>
  </dl>`}function Lg(t,r,e){if(!t)return"";let s=Le()-t.time,n=Math.max(...[t.value,r??""].map(p=>p.split(".")[1]?.length??0)),o=r&&t.time>=e?Number(t.value)-Number(r):void 0,[l,c]=o?o>0?["\u25B2","yes"]:["\u25BC","no"]:["=",""];return d`<div>
    <dt>${s<Pg?"Price now":`At ${xs(t.time)}`}</dt>
    <dd class="live ${c}">
      ${Yr(t.value)}
      <small
        >${o===void 0?"\xA0":`${l} ${Yr(Math.abs(o).toFixed(Math.min(n,12)))}`}</small
      >
    </dd>
  </div>`}function Rp({results:t},r){if(!t.length||t.includes(null))return["\u2026","Answer to come",""];let e=t.filter(s=>Number(s)===1).length;return t.length>1?[String(e),`${e} of ${t.length} YES`,e?"yes":"no"]:e?["\u25B2",he(r,"yes"),"yes"]:Number(t[0])?["=","Both paid",""]:["\u25BC",he(r,"no"),"no"]}var Ap=(t,r,e)=>{let s=t.slice(0,r).reverse().map(o=>Rp(o,e)),n=`Last results: ${s.map(([,o])=>o).join(", ")||"none yet"}`;return d`<span class="signs" role="img" aria-label=${n}
    >${s.map(([o,,l])=>d`<i class=${l}>${o}</i>`)}</span
  >`},Mp=(t,r)=>t.length?d`<section>
        <h2>Past results</h2>
        <ul class="results">
          ${t.map(e=>{let[s,n,o]=Rp(e,r);return d`<li>
              <a class=${o} href=${zr(e.slug)}
                ><small>${xs(e.ends_at)}</small>
                <b
                  >${o&&e.results.length===1?d`<span aria-hidden="true">${s}</span> `:""}${n}</b
                ></a
              >
            </li>`})}
        </ul>
      </section>`:"";var Dg=200,Il=6e4,Ig=.1,[Np,hc]=[100,40],pi=new Map,mc=[],Wl=Il;function Wg(t){let r=pi.get(t.id)??{prices:[],askedAt:-1/0},e=t.series?t.series.ends_at-t.series.starts_at:1/0,s=Math.min(Il,e/20);y.status?.history&&performance.now()-r.askedAt>s&&(r.askedAt>-1/0&&(Wl=Math.min(Wl,s)),pi.set(t.id,Object.assign(r,{askedAt:performance.now()})),mc.push(t.id)===1&&setTimeout(Op));let n=He(t)?t.result:Es(t),o=n===null?r.prices:[...r.prices,Number(n)];return o.length===1?[...o,...o]:o}async function Op(){for(let[s,{askedAt:n}]of pi)performance.now()-n>10*Il&&pi.delete(s);let t=ld(mc.splice(0,Dg)),r=Math.ceil(Wl/2e3);Wl=Il,mc.length&&setTimeout(Op);let{data:e}=await St(`/v1/sparklines?markets=${t}`,r).catch(()=>({data:{}}));for(let[s,n]of Object.entries(e))pi.set(Number(s),{prices:n.map(Number),askedAt:performance.now()});un()}function Vl(t){let r=t.map(Wg),[e,s]=[Math.min(...r.flat()),Math.max(...r.flat())],[n,o]=[(e+s)/2,Math.max(Ig,s-e)],l=m=>m.map((v,g)=>[Np*g/(m.length-1),hc*(.5-.9*(v-n)/o)]).map(([v,g],w)=>`${w?"L":"M"}${v.toFixed(1)} ${g.toFixed(1)}`).join(""),[c=[],...p]=r;return d`<svg class="spark" viewBox="0 0 ${Np} ${hc}" preserveAspectRatio="none" aria-hidden="true">
    ${c.length&&!p.length?ol`<path class="area" d="${l(c)}V${hc}H0z"/>`:""}
    ${p.map(m=>ol`<path class="other" d="${l(m)}"/>`)} ${ol`<path d="${l(c)}"/>`}
  </svg>`}var Vg=2,Ug=6;function Pp(t,r){let e=r?t.series?.name:void 0,s=e?di(e):void 0,n=s?.current??t,o=m=>e?ni(e,m):zr(n.slug,m),l=pl(n.markets).slice(0,Vg).map(m=>y.fresh(!e&&y.markets.get(m.id)||m));e||y.learnResults(l);let c=(n.market_count??n.markets.length)-l.length,p=n.markets.length===1?l[0].volume:n.volume;return d`<li class="card">
    <header>
      ${dl(n)}
      <h2><a href=${o()}>${Fr(n)}</a></h2>
    </header>
    ${e&&l[0]?to(n,l[0]):""}
    ${n.markets.length===1?Hg(l[0],o):Yg(Dl(l),o)}
    <footer>
      <span>${ud(p)} traded${c?` \xB7 ${c} more`:""}</span>
      ${e?Ap(s?.past??[],Ug,l[0]):d`<span>${ul(n,l,cn)}</span>`}
    </footer>
  </li>`}var Cp=t=>{let r=Es(t);return r?Hr(r):"\u2013"};function Hg(t,r){if(He(t))return d`${Vl([t])}${Lp(t,"Result: ")}`;let e=o=>d`<a class="button ${o}" href=${r({side:o})}
      >${he(t,o)} <b class="live">${Yn(t,o)}</b></a
    >`,s=t.up_or_down||t.sides?.length,n=Es(t)?s?`chance of ${he(t,"yes")}`:!t.series&&ml(t)||"chance":"No price yet";return d`<div class="trend">
      <p><b class="live">${Cp(t)}</b><small>${n}</small></p>
      ${Vl([t])}
    </div>
    <div class="both">${e("yes")}${e("no")}</div>`}function Yg(t,r){let e=(s,n)=>d`<a
      class="button ${n}"
      aria-label="Buy ${n.toUpperCase()} of ${s.name}"
      href=${r({market:s.id,side:n})}
      >${n.toUpperCase()}</a
    >`;return d`${Vl(t)}
    <ul class="leading">
      ${t.map(s=>d`<li>
            <span>${s.name}</span>
            ${He(s)?Lp(s):d`<b class="live">${Cp(s)}</b>${e(s,"yes")}${e(s,"no")}`}
          </li>`)}
    </ul>`}function Lp(t,r=""){let e=Rs(t),s=fl(t)?void 0:Fn(t.result);return d`<p class="result ${s??""}">${s?r:""}${e}</p>`}var Fg={"":"Open",closed:"Awaiting answer",over:"Resolved"},Kg={"":"Most traded",closing:"Closing soon",new:"New"},qg=24,jg=10,Bg=200,zg=5e3,Gg=6,mn=()=>Ge("state")||"open",bc=()=>mn()==="open"||mn()==="over"&&!Ge("search")&&!Ge("periods"),so=({id:t,series:r})=>r&&mn()==="open"?r.name:t;async function gc(t){let r=Ge("sort")||(mn()==="open"?"volume":"new"),e=new URLSearchParams({state:mn(),sort:r,periods:bc()?"current":"all"});for(let n of["search","category"])Ge(n)&&e.set(n,Ge(n));let s={data:[],next_cursor:t};for(let n=0;n<jg;n++){s.next_cursor&&e.set("cursor",s.next_cursor);let o=await St(`/v1/cards?${e}&limit=${qg}`,5);if(Object.assign(s,o),o.data.length||!o.next_cursor)break}return s}var ro,fi,Hl,oo,io,Zn,hi,Os,Xe,Dp,Ip,no,yc,Wp,Vp,Ul=class extends X{constructor(){super(...arguments);x(this,Xe);x(this,ro);x(this,fi);x(this,Hl,0);x(this,oo,!1);x(this,io,"");x(this,Zn,new mt(async()=>({state:mn(),...await gc(null)})));x(this,hi,new mt(async()=>(await St("/v1/categories",30)).data));x(this,Os,()=>{C(this,oo,!1),h(this,Zn).start(),h(this,hi).start()})}connectedCallback(){super.connectedCallback(),addEventListener("routed",h(this,Os)),addEventListener("popstate",h(this,Os)),C(this,fi,setInterval(()=>k(this,Xe,Dp).call(this),zg)),h(this,Os).call(this)}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",h(this,Os)),removeEventListener("popstate",h(this,Os)),clearInterval(h(this,fi)),clearTimeout(h(this,ro))}render(){Zt();let e=[...(h(this,hi).current()??[]).map(({name:o})=>o),Ge("category")].filter(Boolean),s={"":"All",...Object.fromEntries(e.map(o=>[o,o]))},n=({target:o})=>{clearTimeout(h(this,ro)),C(this,ro,setTimeout(()=>k(this,Xe,no).call(this,{search:o.value.trim()}),Bg))};return d`<form class="find" role="search" @submit=${o=>o.preventDefault()}>
        <div class="intro">
          ${Id?d`<b class="site-name">${jn.name}</b>`:""}
          <h1>${jn.headline||"What will happen?"}</h1>
          <p>
            ${jn.description||`Buy shares in the answer you believe. Each pays ${Q(1)} if you are right.`}
          </p>
        </div>
        <input
          type="search"
          placeholder="Search events"
          aria-label="Search events"
          value=${Ge("search")}
          @input=${n}
        />
        <div class="scroll" tabindex="-1">
          ${e.length?bt("category","Category",s,Ge("category"),o=>k(this,Xe,no).call(this,{category:o})):""}
        </div>
        <div class="selects">
          ${k(this,Xe,yc).call(this,"state","Which events",Fg)}
          ${mn()==="open"?k(this,Xe,yc).call(this,"sort","Order of the events",Kg):""}
        </div>
      </form>
      ${tp()}
      ${mn()==="over"&&!Ge("search")?d`<p class="periods">
              <button class="plain link" @click=${()=>k(this,Xe,no).call(this,{periods:bc()?"all":""})}>
                ${bc()?"Show":"Hide"} the periods of series
              </button>
            </p>`:""}
      ${h(this,Zn).show(o=>k(this,Xe,Wp).call(this,o,o.state==="open"),8)}`}};ro=new WeakMap,fi=new WeakMap,Hl=new WeakMap,oo=new WeakMap,io=new WeakMap,Zn=new WeakMap,hi=new WeakMap,Os=new WeakMap,Xe=new WeakSet,Dp=async function(){let e=h(this,Zn).value;if(!e||e.state!=="open"||document.hidden||e.data.length&&++Bo(this,Hl)._%Gg)return;let{data:s}=await gc(null).catch(()=>e);if(e!==h(this,Zn).value)return;if(s.length&&!e.data.length)return h(this,Os).call(this);let n=new Map(s.map(o=>[so(o),o]));for(let o of e.data)o.volume=n.get(so(o))?.volume??o.volume,n.delete(so(o));C(this,oo,n.size>0),this.requestUpdate()},Ip=async function(e){C(this,io,"");try{let{data:s,...n}=await gc(e.next_cursor),o=new Set(e.data.map(so));e.data.push(...s.filter(l=>!o.has(so(l)))),Object.assign(e,n)}catch(s){C(this,io,je(s))}this.requestUpdate()},no=function(e){let s=new URLSearchParams(location.search);for(let[n,o]of Object.entries(e))o?s.set(n,o):s.delete(n);Gr(`/${s.size?`?${s}`:""}`,!0)},yc=function(e,s,n){return d`<select
      aria-label=${s}
      @change=${({target:o})=>k(this,Xe,no).call(this,{[e]:o.value})}
    >
      ${Object.entries(n).map(([o,l])=>d`<option value=${o} .selected=${o===Ge(e)}>${l}</option>`)}
    </select>`},Wp=function(e,s){return!e.data.length&&!e.next_cursor?k(this,Xe,Vp).call(this,s):d`${h(this,oo)?d`<p class="news"><button class="main" @click=${h(this,Os)}>Show new events</button></p>`:""}
      <ul class="cards">
        ${_l(e.data,so,n=>Pp(n,s))}
      </ul>
      ${e.next_cursor?d`<p class="empty">
              <button @click=${()=>k(this,Xe,Ip).call(this,e)}>Show more events</button>
              <small role="alert">${h(this,io)}</small>
            </p>`:""}`},Vp=function(e){let[s,n]=Ge("search")||Ge("category")?[`No ${e?"open ":""}event matches`,"Try fewer words, or all categories."]:e?["No events are open","They appear here as soon as the operator opens one."]:["Nothing here yet","Events move here when their trading has ended."];return d`<div class="empty panel">
      <h2>${s}</h2>
      <p>${n}</p>
      ${e?d`<p><button @click=${()=>k(this,Xe,no).call(this,{state:"over",sort:""})}>Look among resolved events</button></p>`:""}
    </div>`},Ul=T([Z("event-list")],Ul);var Jg={category:"Category",source:"Source",source_url:"Address of the source"},Qg={description:"Description",rules:"Rules"},Yl,gn=class extends X{constructor(){super(...arguments);this.kind="event";this.note="";x(this,Yl,async e=>{e.preventDefault();let s=this.kind==="event"?this.about:this.market,n=Object.fromEntries(new FormData(e.currentTarget));try{await ln(`/v1/operator/catalogue/${this.kind}/${s.id}`,n),this.note="Saved. Everybody sees it within ten seconds.",this.dispatchEvent(new Event("saved"))}catch(o){this.note=je(o)}})}render(){let{kind:e,about:s,market:n}=this,o=e==="event"?s:n;return d`<section class="panel money" aria-label="Texts">
      <h2>Texts</h2>
      ${bt("kind","Texts about",{event:"The event",market:"This market"},e,l=>{this.kind=l,this.note=""})}
      <small>${o.name}</small>
      ${qr(`${e} ${o.id}`,d`<form @submit=${h(this,Yl)} @input=${()=>this.note=""}>
          <label>Title<input type="text" name="title" maxlength="300" .value=${o.name} /></label>
          ${Object.entries(Qg).map(([l,c])=>d`<label>${c}<textarea name=${l} rows="4" .value=${o[l]}></textarea></label>`)}
          ${Object.entries(Jg).map(([l,c])=>d`<label>${c}<input type="text" name=${l} .value=${o[l]} /></label>`)}
          <button class="main">Save</button>
        </form>`)}
      <p class="note" role="status">${this.note}</p>
    </section>`}};Yl=new WeakMap,T([_e({attribute:!1})],gn.prototype,"about",2),T([_e({attribute:!1})],gn.prototype,"market",2),T([D()],gn.prototype,"kind",2),T([D()],gn.prototype,"note",2),gn=T([Z("catalogue-editor")],gn);var Zg="uplot",Xg="u-hz",eb="u-vt",tb="u-title",sb="u-wrap",nb="u-under",rb="u-over",ob="u-axis",tr="u-off",ib="u-select",lb="u-cursor-x",ab="u-cursor-y",cb="u-cursor-pt",ub="u-legend",db="u-live",pb="u-inline",fb="u-series",hb="u-marker",Up="u-label",mb="u-value",gi="width",bi="height";var Hp="bottom",lo="left",vc="right",Dc="#000",Yp=Dc+"0",wc="mousemove",Fp="mousedown",$c="mouseup",Kp="mouseenter",qp="mouseleave",jp="dblclick",gb="resize",bb="scroll",Bp="change",Bl="dppxchange",Ic="--",mo=typeof window<"u",xc=mo?document:null,co=mo?window:null,yb=mo?navigator:null,we,Fl;function Ec(){let t=devicePixelRatio;we!=t&&(we=t,Fl&&Ac(Bp,Fl,Ec),Fl=matchMedia(`(min-resolution: ${we-.001}dppx) and (max-resolution: ${we+.001}dppx)`),sr(Bp,Fl,Ec),co.dispatchEvent(new CustomEvent(Bl)))}function Yt(t,r){if(r!=null){let e=t.classList;!e.contains(r)&&e.add(r)}}function Rc(t,r){let e=t.classList;e.contains(r)&&e.remove(r)}function Ie(t,r,e){t.style[r]=e+"px"}function ps(t,r,e,s){let n=xc.createElement(t);return r!=null&&Yt(n,r),e?.insertBefore(n,s),n}function es(t,r){return ps("div",t,r)}var zp=new WeakMap;function Ps(t,r,e,s,n){let o="translate("+r+"px,"+e+"px)",l=zp.get(t);o!=l&&(t.style.transform=o,zp.set(t,o),r<0||e<0||r>s||e>n?Yt(t,tr):Rc(t,tr))}var Gp=new WeakMap;function Jp(t,r,e){let s=r+e,n=Gp.get(t);s!=n&&(Gp.set(t,s),t.style.background=r,t.style.borderColor=e)}var Qp=new WeakMap;function Zp(t,r,e,s){let n=r+""+e,o=Qp.get(t);n!=o&&(Qp.set(t,n),t.style.height=e+"px",t.style.width=r+"px",t.style.marginLeft=s?-r/2+"px":0,t.style.marginTop=s?-e/2+"px":0)}var Wc={passive:!0},vb={...Wc,capture:!0};function sr(t,r,e,s){r.addEventListener(t,e,s?vb:Wc)}function Ac(t,r,e,s){r.removeEventListener(t,e,Wc)}mo&&Ec();function fs(t,r,e,s){let n;e=e||0,s=s||r.length-1;let o=s<=2147483647;for(;s-e>1;)n=o?e+s>>1:Ft((e+s)/2),r[n]<t?e=n:s=n;return t-r[e]<=r[s]-t?e:s}function Ef(t){return(e,s,n)=>{let o=-1,l=-1;for(let c=s;c<=n;c++)if(t(e[c])){o=c;break}for(let c=n;c>=s;c--)if(t(e[c])){l=c;break}return[o,l]}}var Rf=t=>t!=null,Af=t=>t!=null&&t>0,Jl=Ef(Rf),wb=Ef(Af);function $b(t,r,e,s=0,n=!1){let o=n?wb:Jl,l=n?Af:Rf;[r,e]=o(t,r,e);let c=t[r],p=t[r];if(r>-1)if(s==1)c=t[r],p=t[e];else if(s==-1)c=t[e],p=t[r];else for(let m=r;m<=e;m++){let v=t[m];l(v)&&(v<c?c=v:v>p&&(p=v))}return[c??Ee,p??-Ee]}function Ql(t,r,e,s){let n=tf(t),o=tf(r);t==r&&(n==-1?(t*=e,r/=e):(t/=e,r*=e));let l=e==10?zs:Mf,c=n==1?Ft:ts,p=o==1?ts:Ft,m=c(l(tt(t))),v=p(l(tt(r))),g=uo(e,m),w=uo(e,v);return e==10&&(m<0&&(g=Re(g,-m)),v<0&&(w=Re(w,-v))),s||e==2?(t=g*n,r=w*o):(t=Cf(t,g),r=Zl(r,w)),[t,r]}function Vc(t,r,e,s){let n=Ql(t,r,e,s);return t==0&&(n[0]=0),r==0&&(n[1]=0),n}var Uc=.1,Xp={mode:3,pad:Uc},vi={pad:0,soft:null,mode:0},kb={min:vi,max:vi};function zl(t,r,e,s){return Xl(e)?ef(t,r,e):(vi.pad=e,vi.soft=s?0:null,vi.mode=s?3:0,ef(t,r,kb))}function ye(t,r){return t??r}function Sb(t,r,e){for(r=ye(r,0),e=ye(e,t.length-1);r<=e;){if(t[r]!=null)return!0;r++}return!1}function ef(t,r,e){let s=e.min,n=e.max,o=ye(s.pad,0),l=ye(n.pad,0),c=ye(s.hard,-Ee),p=ye(n.hard,Ee),m=ye(s.soft,Ee),v=ye(n.soft,-Ee),g=ye(s.mode,0),w=ye(n.mode,0),E=r-t,M=zs(E),S=Tt(tt(t),tt(r)),H=zs(S),Y=tt(H-M);(E<1e-24||Y>10)&&(E=0,(t==0||r==0)&&(E=1e-24,g==2&&m!=Ee&&(o=0),w==2&&v!=-Ee&&(l=0)));let R=E||S||1e3,F=zs(R),O=uo(10,Ft(F)),ee=R*(E==0?t==0?.1:1:o),V=Re(Cf(t-ee,O/10),24),le=t>=m&&(g==1||g==3&&V<=m||g==2&&V>=m)?m:Ee,re=Tt(c,V<le&&t>=le?le:hs(le,V)),de=R*(E==0?r==0?.1:1:l),ne=Re(Zl(r+de,O/10),24),P=r<=v&&(w==1||w==3&&ne>=v||w==2&&ne<=v)?v:-Ee,ie=hs(p,ne>P&&r<=P?P:Tt(P,ne));return re==ie&&re==0&&(ie=100),[re,ie]}var Tb=new Intl.NumberFormat(mo?yb.language:"en-US"),Hc=t=>Tb.format(t),Kt=Math,jl=Kt.PI,tt=Kt.abs,Ft=Kt.floor,et=Kt.round,ts=Kt.ceil,hs=Kt.min,Tt=Kt.max,uo=Kt.pow,tf=Kt.sign,zs=Kt.log10,Mf=Kt.log2,_b=(t,r=1)=>Kt.sinh(t)*r,kc=(t,r=1)=>Kt.asinh(t/r),Ee=1/0;function sf(t){return(zs((t^t>>31)-(t>>31))|0)+1}function Mc(t,r,e){return hs(Tt(t,r),e)}function Nf(t){return typeof t=="function"}function pe(t){return Nf(t)?t:()=>t}var xb=()=>{},Of=t=>t,Pf=(t,r)=>r,Eb=t=>null,nf=t=>!0,rf=(t,r)=>t==r,Rb=/\.\d*?(?=9{6,}|0{6,})/gm,nr=t=>{if(Df(t)||yn.has(t))return t;let r=`${t}`,e=r.match(Rb);if(e==null)return t;let s=e[0].length-1;if(r.indexOf("e-")!=-1){let[n,o]=r.split("e");return+`${nr(n)}e${o}`}return Re(t,s)};function Xn(t,r){return nr(Re(nr(t/r))*r)}function Zl(t,r){return nr(ts(nr(t/r))*r)}function Cf(t,r){return nr(Ft(nr(t/r))*r)}function Re(t,r=0){if(Df(t))return t;let e=10**r,s=t*e*(1+Number.EPSILON);return et(s)/e}var yn=new Map;function Lf(t){return((""+t).split(".")[1]||"").length}function $i(t,r,e,s){let n=[],o=s.map(Lf);for(let l=r;l<e;l++){let c=tt(l),p=Re(uo(t,l),c);for(let m=0;m<s.length;m++){let v=t==10?+`${s[m]}e${l}`:s[m]*p,g=(l>=0?0:c)+(l>=o[m]?0:o[m]),w=t==10?v:Re(v,g);n.push(w),yn.set(w,g)}}return n}var wi={},Yc=[],po=[null,null],bn=Array.isArray,Df=Number.isInteger,Ab=t=>t===void 0;function of(t){return typeof t=="string"}function Xl(t){let r=!1;if(t!=null){let e=t.constructor;r=e==null||e==Object}return r}function Mb(t){return t!=null&&typeof t=="object"}var Nb=Object.getPrototypeOf(Uint8Array),If="__proto__";function fo(t,r=Xl){let e;if(bn(t)){let s=t.find(n=>n!=null);if(bn(s)||r(s)){e=Array(t.length);for(let n=0;n<t.length;n++)e[n]=fo(t[n],r)}else e=t.slice()}else if(t instanceof Nb)e=t.slice();else if(r(t)){e={};for(let s in t)s!=If&&(e[s]=fo(t[s],r))}else e=t;return e}function Je(t){let r=arguments;for(let e=1;e<r.length;e++){let s=r[e];for(let n in s)n!=If&&(Xl(t[n])?Je(t[n],fo(s[n])):t[n]=fo(s[n]))}return t}var Ob=0,Pb=1,Cb=2;function Lb(t,r,e){for(let s=0,n,o=-1;s<r.length;s++){let l=r[s];if(l>o){for(n=l-1;n>=0&&t[n]==null;)t[n--]=null;for(n=l+1;n<e&&t[n]==null;)t[o=n++]=null}}}function Db(t,r){if(Vb(t)){let l=t[0].slice();for(let c=1;c<t.length;c++)l.push(...t[c].slice(1));return Ub(l[0])||(l=Wb(l)),l}let e=new Set;for(let l=0;l<t.length;l++){let p=t[l][0],m=p.length;for(let v=0;v<m;v++)e.add(p[v])}let s=[Array.from(e).sort((l,c)=>l-c)],n=s[0].length,o=new Map;for(let l=0;l<n;l++)o.set(s[0][l],l);for(let l=0;l<t.length;l++){let c=t[l],p=c[0];for(let m=1;m<c.length;m++){let v=c[m],g=Array(n).fill(void 0),w=r?r[l][m]:Pb,E=[];for(let M=0;M<v.length;M++){let S=v[M],H=o.get(p[M]);S===null?w!=Ob&&(g[H]=S,w==Cb&&E.push(H)):g[H]=S}Lb(g,E,n),s.push(g)}}return s}var Ib=typeof queueMicrotask>"u"?t=>Promise.resolve().then(t):queueMicrotask;function Wb(t){let r=t[0],e=r.length,s=Array(e);for(let o=0;o<s.length;o++)s[o]=o;s.sort((o,l)=>r[o]-r[l]);let n=[];for(let o=0;o<t.length;o++){let l=t[o],c=Array(e);for(let p=0;p<e;p++)c[p]=l[s[p]];n.push(c)}return n}function Vb(t){let r=t[0][0],e=r.length;for(let s=1;s<t.length;s++){let n=t[s][0];if(n.length!=e)return!1;if(n!=r){for(let o=0;o<e;o++)if(n[o]!=r[o])return!1}}return!0}function Ub(t,r=100){let e=t.length;if(e<=1)return!0;let s=0,n=e-1;for(;s<=n&&t[s]==null;)s++;for(;n>=s&&t[n]==null;)n--;if(n<=s)return!0;let o=Tt(1,Ft((n-s+1)/r));for(let l=t[s],c=s+o;c<=n;c+=o){let p=t[c];if(p!=null){if(p<=l)return!1;l=p}}return!0}var Wf=["January","February","March","April","May","June","July","August","September","October","November","December"],Vf=["Sunday","Monday","Tuesday","Wednesday","Thursday","Friday","Saturday"];function Uf(t){return t.slice(0,3)}var Hb=Vf.map(Uf),Yb=Wf.map(Uf),Fb={MMMM:Wf,MMM:Yb,WWWW:Vf,WWW:Hb};function mi(t){return(t<10?"0":"")+t}function Kb(t){return(t<10?"00":t<100?"0":"")+t}var qb={YYYY:t=>t.getFullYear(),YY:t=>(t.getFullYear()+"").slice(2),MMMM:(t,r)=>r.MMMM[t.getMonth()],MMM:(t,r)=>r.MMM[t.getMonth()],MM:t=>mi(t.getMonth()+1),M:t=>t.getMonth()+1,DD:t=>mi(t.getDate()),D:t=>t.getDate(),WWWW:(t,r)=>r.WWWW[t.getDay()],WWW:(t,r)=>r.WWW[t.getDay()],HH:t=>mi(t.getHours()),H:t=>t.getHours(),h:t=>{let r=t.getHours();return r==0?12:r>12?r-12:r},AA:t=>t.getHours()>=12?"PM":"AM",aa:t=>t.getHours()>=12?"pm":"am",a:t=>t.getHours()>=12?"p":"a",mm:t=>mi(t.getMinutes()),m:t=>t.getMinutes(),ss:t=>mi(t.getSeconds()),s:t=>t.getSeconds(),fff:t=>Kb(t.getMilliseconds())};function Fc(t,r){r=r||Fb;let e=[],s=/\{([a-z]+)\}|[^{]+/gi,n;for(;n=s.exec(t);)e.push(n[0][0]=="{"?qb[n[1]]:n[0]);return o=>{let l="";for(let c=0;c<e.length;c++)l+=typeof e[c]=="string"?e[c]:e[c](o,r);return l}}var jb=new Intl.DateTimeFormat().resolvedOptions().timeZone;function Bb(t,r){let e;return r=="UTC"||r=="Etc/UTC"?e=new Date(+t+t.getTimezoneOffset()*6e4):r==jb?e=t:(e=new Date(t.toLocaleString("en-US",{timeZone:r})),e.setMilliseconds(t.getMilliseconds())),e}var Hf=t=>t%1==0,Gl=[1,2,2.5,5],zb=$i(10,-32,0,Gl),Yf=$i(10,0,32,Gl),Gb=Yf.filter(Hf),er=zb.concat(Yf),Kc=`
`,Ff="{YYYY}",lf=Kc+Ff,Kf="{M}/{D}",yi=Kc+Kf,Kl=yi+"/{YY}",qf="{aa}",Jb="{h}:{mm}",ao=Jb+qf,af=Kc+ao,cf=":{ss}",ke=null;function jf(t){let r=t*1e3,e=r*60,s=e*60,n=s*24,o=n*30,l=n*365,p=(t==1?$i(10,0,3,Gl).filter(Hf):$i(10,-3,0,Gl)).concat([r,r*5,r*10,r*15,r*30,e,e*5,e*10,e*15,e*30,s,s*2,s*3,s*4,s*6,s*8,s*12,n,n*2,n*3,n*4,n*5,n*6,n*7,n*8,n*9,n*10,n*15,o,o*2,o*3,o*4,o*6,l,l*2,l*5,l*10,l*25,l*50,l*100]),m=[[l,Ff,ke,ke,ke,ke,ke,ke,1],[n*28,"{MMM}",lf,ke,ke,ke,ke,ke,1],[n,Kf,lf,ke,ke,ke,ke,ke,1],[s,"{h}"+qf,Kl,ke,yi,ke,ke,ke,1],[e,ao,Kl,ke,yi,ke,ke,ke,1],[r,cf,Kl+" "+ao,ke,yi+" "+ao,ke,af,ke,1],[t,cf+".{fff}",Kl+" "+ao,ke,yi+" "+ao,ke,af,ke,1]];function v(g){return(w,E,M,S,H,Y)=>{let R=[],F=H>=l,O=H>=o&&H<l,ee=g(M),V=Re(ee*t,3),le=Sc(ee.getFullYear(),F?0:ee.getMonth(),O||F?1:ee.getDate()),re=Re(le*t,3);if(O||F){let de=O?H/o:0,ne=F?H/l:0,P=V==re?V:Re(Sc(le.getFullYear()+ne,le.getMonth()+de,1)*t,3),ie=new Date(et(P/t)),K=ie.getFullYear(),te=ie.getMonth();for(let z=0;P<=S;z++){let fe=Sc(K+ne*z,te+de*z,1),B=fe-g(Re(fe*t,3));P=Re((+fe+B)*t,3),P<=S&&R.push(P)}}else{let de=H>=n?n:H,ne=Ft(M)-Ft(V),P=re+ne+Zl(V-re,de);R.push(P);let ie=g(P),K=ie.getHours()+ie.getMinutes()/e+ie.getSeconds()/s,te=H/s,z=w.axes[E]._space,fe=Y/z;for(;P=Re(P+H,t==1?0:3),!(P>S);)if(te>1){let B=Ft(Re(K+te,6))%24,ge=g(P).getHours()-B;ge>1&&(ge=-1),P-=ge*s,K=(K+te)%24;let Se=R[R.length-1];Re((P-Se)/H,3)*fe>=.7&&R.push(P)}else R.push(P)}return R}}return[p,m,v]}var[Qb,Zb,Xb]=jf(1),[ey,ty,sy]=jf(.001);$i(2,-53,53,[1]);function uf(t,r){return t.map(e=>e.map((s,n)=>n==0||n==8||s==null?s:r(n==1||e[8]==0?s:e[1]+s)))}function df(t,r){return(e,s,n,o,l)=>{let c=r.find(M=>l>=M[0])||r[r.length-1],p,m,v,g,w,E;return s.map(M=>{let S=t(M),H=S.getFullYear(),Y=S.getMonth(),R=S.getDate(),F=S.getHours(),O=S.getMinutes(),ee=S.getSeconds(),V=H!=p&&c[2]||Y!=m&&c[3]||R!=v&&c[4]||F!=g&&c[5]||O!=w&&c[6]||ee!=E&&c[7]||c[1];return p=H,m=Y,v=R,g=F,w=O,E=ee,V(S)})}}function ny(t,r){let e=Fc(r);return(s,n,o,l,c)=>n.map(p=>e(t(p)))}function Sc(t,r,e){return new Date(t,r,e)}function pf(t,r){return r(t)}var ry="{YYYY}-{MM}-{DD} {h}:{mm}{aa}";function ff(t,r){return(e,s,n,o)=>o==null?Ic:r(t(s))}function oy(t,r){let e=t.series[r];return e.width?e.stroke(t,r):e.points.width?e.points.stroke(t,r):null}function iy(t,r){return t.series[r].fill(t,r)}var ly={show:!0,live:!0,isolate:!1,mount:xb,markers:{show:!0,width:2,stroke:oy,fill:iy,dash:"solid"},idx:null,idxs:null,values:[]};function ay(t,r){let e=t.cursor.points,s=es(),n=e.size(t,r);Ie(s,gi,n),Ie(s,bi,n);let o=n/-2;Ie(s,"marginLeft",o),Ie(s,"marginTop",o);let l=e.width(t,r,n);return l&&Ie(s,"borderWidth",l),s}function cy(t,r){let e=t.series[r].points;return e._fill||e._stroke}function uy(t,r){let e=t.series[r].points;return e._stroke||e._fill}function dy(t,r){return t.series[r].points.size}var Tc=[0,0];function py(t,r,e){return Tc[0]=r,Tc[1]=e,Tc}function ql(t,r,e,s=!0){return n=>{n.button==0&&(!s||n.target==r)&&e(n)}}function _c(t,r,e,s=!0){return n=>{(!s||n.target==r)&&e(n)}}var fy={show:!0,x:!0,y:!0,lock:!1,move:py,points:{one:!1,show:ay,size:dy,width:0,stroke:uy,fill:cy},bind:{mousedown:ql,mouseup:ql,click:ql,dblclick:ql,mousemove:_c,mouseleave:_c,mouseenter:_c},drag:{setScale:!0,x:!0,y:!1,dist:0,uni:null,click:(t,r)=>{r.stopPropagation(),r.stopImmediatePropagation()},_x:!1,_y:!1},focus:{dist:(t,r,e,s,n)=>s-n,prox:-1,bias:0},hover:{skip:[void 0],prox:null,bias:0},left:-10,top:-10,idx:null,dataIdx:null,idxs:null,event:null},Bf={show:!0,stroke:"rgba(0,0,0,0.07)",width:2},qc=Je({},Bf,{filter:Pf}),zf=Je({},qc,{size:10}),Gf=Je({},Bf,{show:!1}),jc='12px system-ui, -apple-system, "Segoe UI", Roboto, "Helvetica Neue", Arial, "Noto Sans", sans-serif, "Apple Color Emoji", "Segoe UI Emoji", "Segoe UI Symbol", "Noto Color Emoji"',Jf="bold "+jc,Qf=1.5,hf={show:!0,scale:"x",stroke:Dc,space:50,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jf,side:2,grid:qc,ticks:zf,border:Gf,font:jc,lineGap:Qf,rotate:0},hy="Value",my="Time",mf={show:!0,scale:"x",auto:!1,sorted:1,min:Ee,max:-Ee,idxs:[]};function gy(t,r,e,s,n){return r.map(o=>o==null?"":Hc(o))}function by(t,r,e,s,n,o,l){let c=[],p=yn.get(n)||0;e=l?e:Re(Zl(e,n),p);for(let m=e;m<=s;m=Re(m+n,p))c.push(Object.is(m,-0)?0:m);return c}function Nc(t,r,e,s,n,o,l){let c=[],p=t.scales[t.axes[r].scale].log,m=p==10?zs:Mf,v=Ft(m(e));n=uo(p,v),p==10&&(n=er[fs(n,er)]);let g=e,w=n*p;p==10&&(w=er[fs(w,er)]);do c.push(g),g=g+n,p==10&&!yn.has(g)&&(g=Re(g,yn.get(n))),g>=w&&(n=g,w=n*p,p==10&&(w=er[fs(w,er)]));while(g<=s);return c}function yy(t,r,e,s,n,o,l){let p=t.scales[t.axes[r].scale].asinh,m=s>p?Nc(t,r,Tt(p,e),s,n):[p],v=s>=0&&e<=0?[0]:[];return(e<-p?Nc(t,r,Tt(p,-s),-e,n):[p]).reverse().map(w=>-w).concat(v,m)}var Zf=/./,vy=/[12357]/,wy=/[125]/,gf=/1/,Oc=(t,r,e,s)=>t.map((n,o)=>r==4&&n==0||o%s==0&&e.test(n.toExponential()[n<0?1:0])?n:null);function $y(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=t.scales[l],p=t.valToPos,m=o._space,v=p(10,l),g=p(9,l)-v>=m?Zf:p(7,l)-v>=m?vy:p(5,l)-v>=m?wy:gf;if(g==gf){let w=tt(p(1,l)-v);if(w<m)return Oc(r.slice().reverse(),c.distr,g,ts(m/w)).reverse()}return Oc(r,c.distr,g,1)}function ky(t,r,e,s,n){let o=t.axes[e],l=o.scale,c=o._space,p=t.valToPos,m=tt(p(1,l)-p(2,l));return m<c?Oc(r.slice().reverse(),3,Zf,ts(c/m)).reverse():r}function Sy(t,r,e,s){return s==null?Ic:r==null?"":Hc(r)}var bf={show:!0,scale:"y",stroke:Dc,space:30,gap:5,alignTo:1,size:50,labelGap:0,labelSize:30,labelFont:Jf,side:3,grid:qc,ticks:zf,border:Gf,font:jc,lineGap:Qf,rotate:0};function Ty(t,r){let e=3+(t||1)*2;return Re(e*r,3)}function _y(t,r){let{scale:e,idxs:s}=t.series[0],n=t._data[0],o=t.valToPos(n[s[0]],e,!0),l=t.valToPos(n[s[1]],e,!0),c=tt(l-o),p=t.series[r],m=c/(p.points.space*we);return s[1]-s[0]<=m}var yf={scale:null,auto:!0,sorted:0,min:Ee,max:-Ee},Xf=(t,r,e,s,n)=>n,vf={show:!0,auto:!0,sorted:0,gaps:Xf,alpha:1,facets:[Je({},yf,{scale:"x"}),Je({},yf,{scale:"y"})]},wf={scale:"y",auto:!0,sorted:0,show:!0,spanGaps:!1,gaps:Xf,alpha:1,points:{show:_y,filter:null},values:null,min:Ee,max:-Ee,idxs:[],path:null,clip:null};function xy(t,r,e,s,n){return e/10}var eh={time:!0,auto:!0,distr:1,log:10,asinh:1,min:null,max:null,dir:1,ori:0},Ey=Je({},eh,{time:!1,ori:1}),$f={};function th(t,r){let e=$f[t];return e||(e={key:t,plots:[],sub(s){e.plots.push(s)},unsub(s){e.plots=e.plots.filter(n=>n!=s)},pub(s,n,o,l,c,p,m){for(let v=0;v<e.plots.length;v++)e.plots[v]!=n&&e.plots[v].pub(s,n,o,l,c,p,m)}},t!=null&&($f[t]=e)),e}var ho=1,Pc=2;function rr(t,r,e){let s=t.mode,n=t.series[r],o=s==2?t._data[r]:t._data,l=t.scales,c=t.bbox,p=o[0],m=s==2?o[1]:o[r],v=s==2?l[n.facets[0].scale]:l[t.series[0].scale],g=s==2?l[n.facets[1].scale]:l[n.scale],w=c.left,E=c.top,M=c.width,S=c.height,H=t.valToPosH,Y=t.valToPosV;return v.ori==0?e(n,p,m,v,g,H,Y,w,E,M,S,ta,go,na,nh,oh):e(n,p,m,v,g,Y,H,E,w,S,M,sa,bo,Gc,rh,ih)}function Bc(t,r){let e=0,s=0,n=ye(t.bands,Yc);for(let o=0;o<n.length;o++){let l=n[o];l.series[0]==r?e=l.dir:l.series[1]==r&&(l.dir==1?s|=1:s|=2)}return[e,s==1?-1:s==2?1:s==3?2:0]}function Ry(t,r,e,s,n){let o=t.mode,l=t.series[r],c=o==2?l.facets[1].scale:l.scale,p=t.scales[c];return n==-1?p.min:n==1?p.max:p.distr==3?p.dir==1?p.min:p.max:0}function Gs(t,r,e,s,n,o){return rr(t,r,(l,c,p,m,v,g,w,E,M,S,H)=>{let Y=l.pxRound,R=m.dir*(m.ori==0?1:-1),F=m.ori==0?go:bo,O,ee;R==1?(O=e,ee=s):(O=s,ee=e);let V=Y(g(c[O],m,S,E)),le=Y(w(p[O],v,H,M)),re=Y(g(c[ee],m,S,E)),de=Y(w(o==1?v.max:v.min,v,H,M)),ne=new Path2D(n);return F(ne,re,de),F(ne,V,de),F(ne,V,le),ne})}function ea(t,r,e,s,n,o){let l=null;if(t.length>0){l=new Path2D;let c=r==0?na:Gc,p=e;for(let g=0;g<t.length;g++){let w=t[g];if(w[1]>w[0]){let E=w[0]-p;E>0&&c(l,p,s,E,s+o),p=w[1]}}let m=e+n-p,v=10;m>0&&c(l,p,s-v/2,m,s+o+v)}return l}function Ay(t,r,e){let s=t[t.length-1];s&&s[0]==r?s[1]=e:t.push([r,e])}function zc(t,r,e,s,n,o,l){let c=[],p=t.length;for(let m=n==1?e:s;m>=e&&m<=s;m+=n)if(r[m]===null){let g=m,w=m;if(n==1)for(;++m<=s&&r[m]===null;)w=m;else for(;--m>=e&&r[m]===null;)w=m;let E=o(t[g]),M=w==g?E:o(t[w]),S=g-n;E=l<=0&&S>=0&&S<p?o(t[S]):E;let Y=w+n;M=l>=0&&Y>=0&&Y<p?o(t[Y]):M,M>=E&&c.push([E,M])}return c}function kf(t){return t==0?Of:t==1?et:r=>Xn(r,t)}function sh(t){let r=t==0?ta:sa,e=t==0?(n,o,l,c,p,m)=>{n.arcTo(o,l,c,p,m)}:(n,o,l,c,p,m)=>{n.arcTo(l,o,p,c,m)},s=t==0?(n,o,l,c,p)=>{n.rect(o,l,c,p)}:(n,o,l,c,p)=>{n.rect(l,o,p,c)};return(n,o,l,c,p,m=0,v=0)=>{m==0&&v==0?s(n,o,l,c,p):(m=hs(m,c/2,p/2),v=hs(v,c/2,p/2),r(n,o+m,l),e(n,o+c,l,o+c,l+p,m),e(n,o+c,l+p,o,l+p,v),e(n,o,l+p,o,l,v),e(n,o,l,o+c,l,m),n.closePath())}}var ta=(t,r,e)=>{t.moveTo(r,e)},sa=(t,r,e)=>{t.moveTo(e,r)},go=(t,r,e)=>{t.lineTo(r,e)},bo=(t,r,e)=>{t.lineTo(e,r)},na=sh(0),Gc=sh(1),nh=(t,r,e,s,n,o)=>{t.arc(r,e,s,n,o)},rh=(t,r,e,s,n,o)=>{t.arc(e,r,s,n,o)},oh=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(r,e,s,n,o,l)},ih=(t,r,e,s,n,o,l)=>{t.bezierCurveTo(e,r,n,s,l,o)};function lh(t){return(r,e,s,n,o)=>rr(r,e,(l,c,p,m,v,g,w,E,M,S,H)=>{let{pxRound:Y,points:R}=l,F,O;m.ori==0?(F=ta,O=nh):(F=sa,O=rh);let ee=Re(R.width*we,3),V=(R.size-R.width)/2*we,le=Re(V*2,3),re=new Path2D,de=new Path2D,{left:ne,top:P,width:ie,height:K}=r.bbox;na(de,ne-le,P-le,ie+le*2,K+le*2);let te=z=>{if(p[z]!=null){let fe=Y(g(c[z],m,S,E)),B=Y(w(p[z],v,H,M));F(re,fe+V,B),O(re,fe,B,V,0,jl*2)}};if(o)o.forEach(te);else for(let z=s;z<=n;z++)te(z);return{stroke:ee>0?re:null,fill:re,clip:de,flags:ho|Pc}})}function ah(t){return(r,e,s,n,o,l)=>{s!=n&&(o!=s&&l!=s&&t(r,e,s),o!=n&&l!=n&&t(r,e,n),t(r,e,l))}}var My=ah(go),Ny=ah(bo);function ch(t){let r=ye(t?.alignGaps,0);return(e,s,n,o)=>rr(e,s,(l,c,p,m,v,g,w,E,M,S,H)=>{[n,o]=Jl(p,n,o);let Y=l.pxRound,R=K=>Y(g(K,m,S,E)),F=K=>Y(w(K,v,H,M)),O,ee;m.ori==0?(O=go,ee=My):(O=bo,ee=Ny);let V=m.dir*(m.ori==0?1:-1),le={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ho},re=le.stroke,de=!1;if(o-n>=S*4){let K=q=>e.posToVal(q,m.key,!0),te=null,z=null,fe,B,Et,We=R(c[V==1?n:o]),ge=R(c[n]),Se=R(c[o]),ae=K(V==1?ge+1:Se-1);for(let q=V==1?n:o;q>=n&&q<=o;q+=V){let Qe=c[q],Ve=(V==1?Qe<ae:Qe>ae)?We:R(Qe),$e=p[q];Ve==We?$e!=null?(B=$e,te==null?(O(re,Ve,F(B)),fe=te=z=B):B<te?te=B:B>z&&(z=B)):$e===null&&(de=!0):(te!=null&&ee(re,We,F(te),F(z),F(fe),F(B)),$e!=null?(B=$e,O(re,Ve,F(B)),te=z=fe=B):(te=z=null,$e===null&&(de=!0)),We=Ve,ae=K(We+V))}te!=null&&te!=z&&Et!=We&&ee(re,We,F(te),F(z),F(fe),F(B))}else for(let K=V==1?n:o;K>=n&&K<=o;K+=V){let te=p[K];te===null?de=!0:te!=null&&O(re,R(c[K]),F(te))}let[P,ie]=Bc(e,s);if(l.fill!=null||P!=0){let K=le.fill=new Path2D(re),te=l.fillTo(e,s,l.min,l.max,P),z=F(te),fe=R(c[n]),B=R(c[o]);V==-1&&([B,fe]=[fe,B]),O(K,B,z),O(K,fe,z)}if(!l.spanGaps){let K=[];de&&K.push(...zc(c,p,n,o,V,R,r)),le.gaps=K=l.gaps(e,s,n,o,K),le.clip=ea(K,m.ori,E,M,S,H)}return ie!=0&&(le.band=ie==2?[Gs(e,s,n,o,re,-1),Gs(e,s,n,o,re,1)]:Gs(e,s,n,o,re,ie)),le})}function Oy(t){let r=ye(t.align,1),e=ye(t.ascDesc,!1),s=ye(t.alignGaps,0),n=ye(t.extend,!1);return(o,l,c,p)=>rr(o,l,(m,v,g,w,E,M,S,H,Y,R,F)=>{[c,p]=Jl(g,c,p);let O=m.pxRound,{left:ee,width:V}=o.bbox,le=ge=>O(M(ge,w,R,H)),re=ge=>O(S(ge,E,F,Y)),de=w.ori==0?go:bo,ne={stroke:new Path2D,fill:null,clip:null,band:null,gaps:null,flags:ho},P=ne.stroke,ie=w.dir*(w.ori==0?1:-1),K=re(g[ie==1?c:p]),te=le(v[ie==1?c:p]),z=te,fe=te;n&&r==-1&&(fe=ee,de(P,fe,K)),de(P,te,K);for(let ge=ie==1?c:p;ge>=c&&ge<=p;ge+=ie){let Se=g[ge];if(Se==null)continue;let ae=le(v[ge]),q=re(Se);r==1?de(P,ae,K):de(P,z,q),de(P,ae,q),K=q,z=ae}let B=z;n&&r==1&&(B=ee+V,de(P,B,K));let[Et,We]=Bc(o,l);if(m.fill!=null||Et!=0){let ge=ne.fill=new Path2D(P),Se=m.fillTo(o,l,m.min,m.max,Et),ae=re(Se);de(ge,B,ae),de(ge,fe,ae)}if(!m.spanGaps){let ge=[];ge.push(...zc(v,g,c,p,ie,le,s));let Se=m.width*we/2,ae=e||r==1?Se:-Se,q=e||r==-1?-Se:Se;ge.forEach(Qe=>{Qe[0]+=ae,Qe[1]+=q}),ne.gaps=ge=m.gaps(o,l,c,p,ge),ne.clip=ea(ge,w.ori,H,Y,R,F)}return We!=0&&(ne.band=We==2?[Gs(o,l,c,p,P,-1),Gs(o,l,c,p,P,1)]:Gs(o,l,c,p,P,We)),ne})}function Sf(t,r,e,s,n,o,l=Ee){if(t.length>1){let c=null;for(let p=0,m=1/0;p<t.length;p++)if(r[p]!==void 0){if(c!=null){let v=tt(t[p]-t[c]);v<m&&(m=v,l=tt(e(t[p],s,n,o)-e(t[c],s,n,o)))}c=p}}return l}function Py(t){t=t||wi;let r=ye(t.size,[.6,Ee,1]),e=t.align||0,s=t.gap||0,n=t.radius;n=n==null?[0,0]:typeof n=="number"?[n,0]:n;let o=pe(n),l=1-r[0],c=ye(r[1],Ee),p=ye(r[2],1),m=ye(t.disp,wi),v=ye(t.each,E=>{}),{fill:g,stroke:w}=m;return(E,M,S,H)=>rr(E,M,(Y,R,F,O,ee,V,le,re,de,ne,P)=>{let ie=Y.pxRound,K=e,te=s*we,z=c*we,fe=p*we,B,Et;O.ori==0?[B,Et]=o(E,M):[Et,B]=o(E,M);let We=O.dir*(O.ori==0?1:-1),ge=O.ori==0?na:Gc,Se=O.ori==0?v:(W,Ae,Ze,Sr,On,ys,Pn)=>{v(W,Ae,Ze,On,Sr,Pn,ys)},ae=ye(E.bands,Yc).find(W=>W.series[0]==M),q=ae!=null?ae.dir:0,Qe=Y.fillTo(E,M,Y.min,Y.max,q),yt=ie(le(Qe,ee,P,de)),Ve,$e,rs,Lt=ne,Fe=ie(Y.width*we),bs=!1,Is=null,jt=null,en=null,wr=null;g!=null&&(Fe==0||w!=null)&&(bs=!0,Is=g.values(E,M,S,H),jt=new Map,new Set(Is).forEach(W=>{W!=null&&jt.set(W,new Path2D)}),Fe>0&&(en=w.values(E,M,S,H),wr=new Map,new Set(en).forEach(W=>{W!=null&&wr.set(W,new Path2D)})));let{x0:$r,size:Vo}=m;if($r!=null&&Vo!=null){K=1,R=$r.values(E,M,S,H),$r.unit==2&&(R=R.map(Ze=>E.posToVal(re+Ze*ne,O.key,!0)));let W=Vo.values(E,M,S,H);Vo.unit==2?$e=W[0]*ne:$e=V(W[0],O,ne,re)-V(0,O,ne,re),Lt=Sf(R,F,V,O,ne,re,Lt),rs=Lt-$e+te}else Lt=Sf(R,F,V,O,ne,re,Lt),rs=Lt*l+te,$e=Lt-rs;rs<1&&(rs=0),Fe>=$e/2&&(Fe=0),rs<5&&(ie=Of);let Gi=rs>0,Mn=Lt-rs-(Gi?Fe:0);$e=ie(Mc(Mn,fe,z)),Ve=(K==0?$e/2:K==We?0:$e)-K*We*((K==0?te/2:0)+(Gi?Fe/2:0));let vt={stroke:null,fill:null,clip:null,band:null,gaps:null,flags:0},kr=bs?null:new Path2D,Ws=null;if(ae!=null)Ws=E.data[ae.series[1]];else{let{y0:W,y1:Ae}=m;W!=null&&Ae!=null&&(F=Ae.values(E,M,S,H),Ws=W.values(E,M,S,H))}let Nn=B*$e,oe=Et*$e;for(let W=We==1?S:H;W>=S&&W<=H;W+=We){let Ae=F[W];if(Ae==null)continue;if(Ws!=null){let Rt=Ws[W]??0;if(Ae-Rt==0)continue;yt=le(Rt,ee,P,de)}let Ze=O.distr!=2||m!=null?R[W]:W,Sr=V(Ze,O,ne,re),On=le(ye(Ae,Qe),ee,P,de),ys=ie(Sr-Ve),Pn=ie(Tt(On,yt)),Dt=ie(hs(On,yt)),Bt=Pn-Dt;if(Ae!=null){let Rt=Ae<0?oe:Nn,os=Ae<0?Nn:oe;bs?(Fe>0&&en[W]!=null&&ge(wr.get(en[W]),ys,Dt+Ft(Fe/2),$e,Tt(0,Bt-Fe),Rt,os),Is[W]!=null&&ge(jt.get(Is[W]),ys,Dt+Ft(Fe/2),$e,Tt(0,Bt-Fe),Rt,os)):ge(kr,ys,Dt+Ft(Fe/2),$e,Tt(0,Bt-Fe),Rt,os),Se(E,M,W,ys-Fe/2,Dt,$e+Fe,Bt)}}return Fe>0?vt.stroke=bs?wr:kr:bs||(vt._fill=Y.width==0?Y._fill:Y._stroke??Y._fill,vt.width=0),vt.fill=bs?jt:kr,vt})}function Cy(t,r){let e=ye(r?.alignGaps,0);return(s,n,o,l)=>rr(s,n,(c,p,m,v,g,w,E,M,S,H,Y)=>{[o,l]=Jl(m,o,l);let R=c.pxRound,F=B=>R(w(B,v,H,M)),O=B=>R(E(B,g,Y,S)),ee,V,le;v.ori==0?(ee=ta,le=go,V=oh):(ee=sa,le=bo,V=ih);let re=v.dir*(v.ori==0?1:-1),de=F(p[re==1?o:l]),ne=de,P=[],ie=[];for(let B=re==1?o:l;B>=o&&B<=l;B+=re)if(m[B]!=null){let We=p[B],ge=F(We);P.push(ne=ge),ie.push(O(m[B]))}let K={stroke:t(P,ie,ee,le,V,R),fill:null,clip:null,band:null,gaps:null,flags:ho},te=K.stroke,[z,fe]=Bc(s,n);if(c.fill!=null||z!=0){let B=K.fill=new Path2D(te),Et=c.fillTo(s,n,c.min,c.max,z),We=O(Et);le(B,ne,We),le(B,de,We)}if(!c.spanGaps){let B=[];B.push(...zc(p,m,o,l,re,F,e)),K.gaps=B=c.gaps(s,n,o,l,B),K.clip=ea(B,v.ori,M,S,H,Y)}return fe!=0&&(K.band=fe==2?[Gs(s,n,o,l,te,-1),Gs(s,n,o,l,te,1)]:Gs(s,n,o,l,te,fe)),K})}function Ly(t){return Cy(Dy,t)}function Dy(t,r,e,s,n,o){let l=t.length;if(l<2)return null;let c=new Path2D;if(e(c,t[0],r[0]),l==2)s(c,t[1],r[1]);else{let p=Array(l),m=Array(l-1),v=Array(l-1),g=Array(l-1);for(let w=0;w<l-1;w++)v[w]=r[w+1]-r[w],g[w]=t[w+1]-t[w],m[w]=v[w]/g[w];p[0]=m[0];for(let w=1;w<l-1;w++)m[w]===0||m[w-1]===0||m[w-1]>0!=m[w]>0?p[w]=0:(p[w]=3*(g[w-1]+g[w])/((2*g[w]+g[w-1])/m[w-1]+(g[w]+2*g[w-1])/m[w]),isFinite(p[w])||(p[w]=0));p[l-1]=m[l-2];for(let w=0;w<l-1;w++)n(c,t[w]+g[w]/3,r[w]+p[w]*g[w]/3,t[w+1]-g[w]/3,r[w+1]-p[w+1]*g[w]/3,t[w+1],r[w+1])}return c}var Cc=new Set;function Tf(){for(let t of Cc)t.syncRect(!0)}mo&&(sr(gb,co,Tf),sr(bb,co,Tf,!0),sr(Bl,co,()=>{st.pxRatio=we}));var Iy=ch(),Wy=lh();function _f(t,r,e,s){return(s?[t[0],t[1]].concat(t.slice(2)):[t[0]].concat(t.slice(1))).map((o,l)=>Lc(o,l,r,e))}function Vy(t,r){return t.map((e,s)=>s==0?{}:Je({},r,e))}function Lc(t,r,e,s){return Je({},r==0?e:s,t)}function uh(t,r,e){return r==null?po:[r,e]}var Uy=uh;function Hy(t,r,e){return r==null?po:zl(r,e,Uc,!0)}function dh(t,r,e,s){return r==null?po:Ql(r,e,t.scales[s].log,!1)}var Yy=dh;function ph(t,r,e,s){return r==null?po:Vc(r,e,t.scales[s].log,!1)}var Fy=ph;function Ky(t,r,e,s,n){let o=Tt(sf(t),sf(r)),l=r-t,c=fs(n/s*l,e);do{let p=e[c],m=s*p/l;if(m>=n&&o+(p<5?yn.get(p):0)<=17)return[p,m]}while(++c<e.length);return[0,0]}function xf(t){let r,e;return t=t.replace(/(\d+)px/,(s,n)=>(r=et((e=+n)*we))+"px"),[t,r,e]}function qy(t){t.show&&[t.font,t.labelFont].forEach(r=>{let e=Re(r[2]*we,1);r[0]=r[0].replace(/[0-9.]+px/,e+"px"),r[1]=e})}function st(t,r,e){let s={mode:ye(t.mode,1)},n=s.mode;function o(i,a,u,f){let b=a.valToPct(i);return f+u*(a.dir==-1?1-b:b)}function l(i,a,u,f){let b=a.valToPct(i);return f+u*(a.dir==-1?b:1-b)}function c(i,a,u,f){return a.ori==0?o(i,a,u,f):l(i,a,u,f)}s.valToPosH=o,s.valToPosV=l;let p=!1;s.status=0;let m=s.root=es(Zg);if(t.id!=null&&(m.id=t.id),Yt(m,t.class),t.title){let i=es(tb,m);i.textContent=t.title}let v=ps("canvas"),g=s.ctx=v.getContext("2d"),w=es(sb,m);sr("click",w,i=>{i.target===M&&(Oe!=Cr||Ue!=Lr)&&ft.click(s,i)},!0);let E=s.under=es(nb,w);w.appendChild(v);let M=s.over=es(rb,w);t=fo(t);let S=+ye(t.pxAlign,1),H=kf(S);(t.plugins||[]).forEach(i=>{i.opts&&(t=i.opts(s,t)||t)});let Y=t.ms||.001,R=s.series=n==1?_f(t.series||[],mf,wf,!1):Vy(t.series||[null],vf),F=s.axes=_f(t.axes||[],hf,bf,!0),O=s.scales={},ee=s.bands=t.bands||[];ee.forEach(i=>{i.fill=pe(i.fill||null),i.dir=ye(i.dir,-1)});let V=n==2?R[1].facets[0].scale:R[0].scale,le={axes:eg,series:Gm},re=(t.drawOrder||["axes","series"]).map(i=>le[i]);function de(i){let a=i.distr==3?u=>zs(u>0?u:i.clamp(s,u,i.min,i.max,i.key)):i.distr==4?u=>kc(u,i.asinh):i.distr==100?u=>i.fwd(u):u=>u;return u=>{let f=a(u),{_min:b,_max:$}=i,_=$-b;return(f-b)/_}}function ne(i){let a=O[i];if(a==null){let u=(t.scales||wi)[i]||wi;if(u.from!=null){ne(u.from);let f=Je({},O[u.from],u,{key:i});f.valToPct=de(f),O[i]=f}else{a=O[i]=Je({},i==V?eh:Ey,u),a.key=i;let f=a.time,b=a.range,$=bn(b);if((i!=V||n==2&&!f)&&($&&(b[0]==null||b[1]==null)&&(b={min:b[0]==null?Xp:{mode:1,hard:b[0],soft:b[0]},max:b[1]==null?Xp:{mode:1,hard:b[1],soft:b[1]}},$=!1),!$&&Xl(b))){let _=b;b=(A,N,L)=>N==null?po:zl(N,L,_)}a.range=pe(b||(f?Uy:i==V?a.distr==3?Yy:a.distr==4?Fy:uh:a.distr==3?dh:a.distr==4?ph:Hy)),a.auto=pe($?!1:a.auto),a.clamp=pe(a.clamp||xy),a._min=a._max=null,a.valToPct=de(a)}}}ne("x"),ne("y"),n==1&&R.forEach(i=>{ne(i.scale)}),F.forEach(i=>{ne(i.scale)});for(let i in t.scales)ne(i);let P=O[V],ie=P.distr,K,te;P.ori==0?(Yt(m,Xg),K=o,te=l):(Yt(m,eb),K=l,te=o);let z={};for(let i in O){let a=O[i];(a.min!=null||a.max!=null)&&(z[i]={min:a.min,max:a.max},a.min=a.max=null)}let fe=t.tzDate||(i=>new Date(et(i/Y))),B=t.fmtDate||Fc,Et=Y==1?Xb(fe):sy(fe),We=df(fe,uf(Y==1?Zb:ty,B)),ge=ff(fe,pf(ry,B)),Se=[],ae=s.legend=Je({},ly,t.legend),q=s.cursor=Je({},fy,{drag:{y:n==2}},t.cursor),Qe=ae.show,yt=q.show,Ve=ae.markers;ae.idxs=Se,Ve.width=pe(Ve.width),Ve.dash=pe(Ve.dash),Ve.stroke=pe(Ve.stroke),Ve.fill=pe(Ve.fill);let $e,rs,Lt,Fe=[],bs=[],Is,jt=!1,en={};if(ae.live){let i=R[1]?R[1].values:null;jt=i!=null,Is=jt?i(s,1,0):{_:0};for(let a in Is)en[a]=Ic}if(Qe)if($e=ps("table",ub,m),Lt=ps("tbody",null,$e),ae.mount(s,$e),jt){rs=ps("thead",null,$e,Lt);let i=ps("tr",null,rs);ps("th",null,i);for(var wr in Is)ps("th",Up,i).textContent=wr}else Yt($e,pb),ae.live&&Yt($e,db);let $r={show:!0},Vo={show:!1};function Gi(i,a){if(a==0&&(jt||!ae.live||n==2))return po;let u=[],f=ps("tr",fb,Lt,Lt.childNodes[a]);Yt(f,i.class),i.show||Yt(f,tr);let b=ps("th",null,f);if(Ve.show){let A=es(hb,b);if(a>0){let N=Ve.width(s,a);N&&(A.style.border=N+"px "+Ve.dash(s,a)+" "+Ve.stroke(s,a)),A.style.background=Ve.fill(s,a)}}let $=es(Up,b);i.label instanceof HTMLElement?$.appendChild(i.label):$.textContent=i.label,a>0&&(Ve.show||($.style.color=i.width>0?Ve.stroke(s,a):Ve.fill(s,a)),vt("click",b,A=>{if(q._lock)return;Ln(A);let N=R.indexOf(i);if((A.ctrlKey||A.metaKey)!=ae.isolate){let L=R.some((I,U)=>U>0&&U!=N&&I.show);R.forEach((I,U)=>{U>0&&ws(U,L?U==N?$r:Vo:$r,!0,ze.setSeries)})}else ws(N,{show:!i.show},!0,ze.setSeries)},!1),_r&&vt(Kp,b,A=>{q._lock||(Ln(A),ws(R.indexOf(i),Ir,!0,ze.setSeries))},!1));for(var _ in Is){let A=ps("td",mb,f);A.textContent="--",u.push(A)}return[f,u]}let Mn=new Map;function vt(i,a,u,f=!0){let b=Mn.get(a)||{},$=q.bind[i](s,a,u,f);$&&(sr(i,a,b[i]=$),Mn.set(a,b))}function kr(i,a,u){let f=Mn.get(a)||{};for(let b in f)(i==null||b==i)&&(Ac(b,a,f[b]),delete f[b]);i==null&&Mn.delete(a)}let Ws=0,Nn=0,oe=0,W=0,Ae=0,Ze=0,Sr=Ae,On=Ze,ys=oe,Pn=W,Dt=0,Bt=0,Rt=0,os=0;s.bbox={};let Ta=!1,Ji=!1,Tr=!1,Cn=!1,Qi=!1,zt=!1;function _a(i,a,u){(u||i!=s.width||a!=s.height)&&Au(i,a),Mr(!1),Tr=!0,Ji=!0,Nr()}function Au(i,a){s.width=Ws=oe=i,s.height=Nn=W=a,Ae=Ze=0,Ym(),Fm();let u=s.bbox;Dt=u.left=Xn(Ae*we,.5),Bt=u.top=Xn(Ze*we,.5),Rt=u.width=Xn(oe*we,.5),os=u.height=Xn(W*we,.5)}let Vm=3;function Um(){let i=!1,a=0;for(;!i;){a++;let u=Zm(a),f=Xm(a);i=a==Vm||u&&f,i||(Au(s.width,s.height),Ji=!0)}}function Hm({width:i,height:a}){_a(i,a)}s.setSize=Hm;function Ym(){let i=!1,a=!1,u=!1,f=!1;F.forEach((b,$)=>{if(b.show&&b._show){let{side:_,_size:A}=b,N=_%2,L=b.label!=null?b.labelSize:0,I=A+L;I>0&&(N?(oe-=I,_==3?(Ae+=I,f=!0):u=!0):(W-=I,_==0?(Ze+=I,i=!0):a=!0))}}),Dn[0]=i,Dn[1]=u,Dn[2]=a,Dn[3]=f,oe-=tn[1]+tn[3],Ae+=tn[3],W-=tn[2]+tn[0],Ze+=tn[0]}function Fm(){let i=Ae+oe,a=Ze+W,u=Ae,f=Ze;function b($,_){switch($){case 1:return i+=_,i-_;case 2:return a+=_,a-_;case 3:return u-=_,u+_;case 0:return f-=_,f+_}}F.forEach(($,_)=>{if($.show&&$._show){let A=$.side;$._pos=b(A,$._size),$.label!=null&&($._lpos=b(A,$.labelSize))}})}if(q.dataIdx==null){let i=q.hover,a=i.skip=new Set(i.skip??[]);a.add(void 0);let u=i.prox=pe(i.prox),f=i.bias??=0;q.dataIdx=(b,$,_,A)=>{if($==0)return _;let N=_,L=u(b,$,_,A)??Ee,I=L>=0&&L<Ee,U=P.ori==0?oe:W,se=q.left,ve=r[0],be=r[$];if(a.has(be[_])){N=null;let ce=null,J=null,j;if(f==0||f==-1)for(j=_;ce==null&&j-- >0;)a.has(be[j])||(ce=j);if(f==0||f==1)for(j=_;J==null&&j++<be.length;)a.has(be[j])||(J=j);if(ce!=null||J!=null)if(I){let Ce=ce==null?-1/0:K(ve[ce],P,U,0),Ke=J==null?1/0:K(ve[J],P,U,0),at=se-Ce,Te=Ke-se;at<=Te?at<=L&&(N=ce):Te<=L&&(N=J)}else N=J==null?ce:ce==null?J:_-ce<=J-_?ce:J}else I&&tt(se-K(ve[_],P,U,0))>L&&(N=null);return N}}let Ln=i=>{q.event=i};q.idxs=Se,q._lock=!1;let ht=q.points;ht.show=pe(ht.show),ht.size=pe(ht.size),ht.stroke=pe(ht.stroke),ht.width=pe(ht.width),ht.fill=pe(ht.fill);let vs=s.focus=Je({},t.focus||{alpha:.3},q.focus),_r=vs.prox>=0,xr=_r&&ht.one,Gt=[],Er=[],Rr=[];function Mu(i,a){let u=ht.show(s,a);if(u instanceof HTMLElement)return Yt(u,cb),Yt(u,i.class),Ps(u,-10,-10,oe,W),M.insertBefore(u,Gt[a]),u}function Nu(i,a){if(n==1||a>0){let u=n==1&&O[i.scale].time,f=i.value;i.value=u?of(f)?ff(fe,pf(f,B)):f||ge:f||Sy,i.label=i.label||(u?my:hy)}if(xr||a>0){i.width=i.width==null?1:i.width,i.paths=i.paths||Iy||Eb,i.fillTo=pe(i.fillTo||Ry),i.pxAlign=+ye(i.pxAlign,S),i.pxRound=kf(i.pxAlign),i.stroke=pe(i.stroke||null),i.fill=pe(i.fill||null),i._stroke=i._fill=i._paths=i._focus=null;let u=Ty(Tt(1,i.width),1),f=i.points=Je({},{size:u,width:Tt(1,u*.2),stroke:i.stroke,space:u*2,paths:Wy,_stroke:null,_fill:null},i.points);f.show=pe(f.show),f.filter=pe(f.filter),f.fill=pe(f.fill),f.stroke=pe(f.stroke),f.paths=pe(f.paths),f.pxAlign=i.pxAlign}if(Qe){let u=Gi(i,a);Fe.splice(a,0,u[0]),bs.splice(a,0,u[1]),ae.values.push(null)}if(yt){Se.splice(a,0,null);let u=null;xr?a==0&&(u=Mu(i,a)):a>0&&(u=Mu(i,a)),Gt.splice(a,0,u),Er.splice(a,0,0),Rr.splice(a,0,0)}lt("addSeries",a)}function Km(i,a){a=a??R.length,i=n==1?Lc(i,a,mf,wf):Lc(i,a,{},vf),R.splice(a,0,i),Nu(R[a],a)}s.addSeries=Km;function qm(i){if(R.splice(i,1),Qe){ae.values.splice(i,1),bs.splice(i,1);let a=Fe.splice(i,1)[0];kr(null,a.firstChild),a.remove()}yt&&(Se.splice(i,1),Gt.splice(i,1)[0].remove(),Er.splice(i,1),Rr.splice(i,1)),lt("delSeries",i)}s.delSeries=qm;let Dn=[!1,!1,!1,!1];function jm(i,a){if(i._show=i.show,i.show){let u=i.side%2,f=O[i.scale];f==null&&(i.scale=u?R[1].scale:V,f=O[i.scale]);let b=f.time;i.size=pe(i.size),i.space=pe(i.space),i.rotate=pe(i.rotate),bn(i.incrs)&&i.incrs.forEach(_=>{!yn.has(_)&&yn.set(_,Lf(_))}),i.incrs=pe(i.incrs||(f.distr==2?Gb:b?Y==1?Qb:ey:er)),i.splits=pe(i.splits||(b&&f.distr==1?Et:f.distr==3?Nc:f.distr==4?yy:by)),i.stroke=pe(i.stroke),i.grid.stroke=pe(i.grid.stroke),i.ticks.stroke=pe(i.ticks.stroke),i.border.stroke=pe(i.border.stroke);let $=i.values;i.values=bn($)&&!bn($[0])?pe($):b?bn($)?df(fe,uf($,B)):of($)?ny(fe,$):$||We:$||gy,i.filter=pe(i.filter||(f.distr>=3&&f.log==10?$y:f.distr==3&&f.log==2?ky:Pf)),i.font=xf(i.font),i.labelFont=xf(i.labelFont),i._size=i.size(s,null,a,0),i._space=i._rotate=i._incrs=i._found=i._splits=i._values=null,i._size>0&&(Dn[a]=!0,i._el=es(ob,w))}}function Uo(i,a,u,f){let[b,$,_,A]=u,N=a%2,L=0;return N==0&&(A||$)&&(L=a==0&&!b||a==2&&!_?et(hf.size/3):0),N==1&&(b||_)&&(L=a==1&&!$||a==3&&!A?et(bf.size/2):0),L}let Ou=s.padding=(t.padding||[Uo,Uo,Uo,Uo]).map(i=>pe(ye(i,Uo))),tn=s._padding=Ou.map((i,a)=>i(s,a,Dn,0)),pt,nt=null,rt=null,Zi=n==1?R[0].idxs:null,is=null,Ho=!1;function Pu(i,a){if(r=i??[],s.data=s._data=r,n==2){pt=0;for(let u=1;u<R.length;u++)pt+=r[u][0].length}else{r.length==0&&(s.data=s._data=r=[[]]),is=r[0],pt=is.length;let u=r;if(ie==2){u=r.slice();let f=u[0]=Array(pt);for(let b=0;b<pt;b++)f[b]=b}s._data=r=u}if(Mr(!0),lt("setData"),ie==2&&(Tr=!0),a!==!1){let u=P;u.auto(s,Ho)?xa():nn(V,u.min,u.max),Cn=Cn||q.left>=0,zt=!0,Nr()}}s.setData=Pu;function xa(){Ho=!0;let i,a;n==1&&(pt>0?(nt=Zi[0]=0,rt=Zi[1]=pt-1,i=r[0][nt],a=r[0][rt],ie==2?(i=nt,a=rt):i==a&&(ie==3?[i,a]=Ql(i,i,P.log,!1):ie==4?[i,a]=Vc(i,i,P.log,!1):P.time?a=i+et(86400/Y):[i,a]=zl(i,a,Uc,!0))):(nt=Zi[0]=i=null,rt=Zi[1]=a=null)),nn(V,i,a)}let Xi,Ar,Ea,Ra,Aa,Ma,Na,Oa,Pa,At;function Cu(i,a,u,f,b,$){i??=Yp,u??=Yc,f??="butt",b??=Yp,$??="round",i!=Xi&&(g.strokeStyle=Xi=i),b!=Ar&&(g.fillStyle=Ar=b),a!=Ea&&(g.lineWidth=Ea=a),$!=Aa&&(g.lineJoin=Aa=$),f!=Ma&&(g.lineCap=Ma=f),u!=Ra&&g.setLineDash(Ra=u)}function Lu(i,a,u,f){a!=Ar&&(g.fillStyle=Ar=a),i!=Na&&(g.font=Na=i),u!=Oa&&(g.textAlign=Oa=u),f!=Pa&&(g.textBaseline=Pa=f)}function Ca(i,a,u,f,b=0){if(f.length>0&&i.auto(s,Ho)&&(a==null||a.min==null)){let $=ye(nt,0),_=ye(rt,f.length-1),A=u.min==null?$b(f,$,_,b,i.distr==3):[u.min,u.max];i.min=hs(i.min,u.min=A[0]),i.max=Tt(i.max,u.max=A[1])}}let Du={min:null,max:null};function Bm(){for(let f in O){let b=O[f];z[f]==null&&(b.min==null||z[V]!=null&&b.auto(s,Ho))&&(z[f]=Du)}for(let f in O){let b=O[f];z[f]==null&&b.from!=null&&z[b.from]!=null&&(z[f]=Du)}z[V]!=null&&Mr(!0);let i={};for(let f in z){let b=z[f];if(b!=null){let $=i[f]=fo(O[f],Mb);if(b.min!=null)Je($,b);else if(f!=V||n==2)if(pt==0&&$.from==null){let _=$.range(s,null,null,f);$.min=_[0],$.max=_[1]}else $.min=Ee,$.max=-Ee}}if(pt>0){R.forEach((f,b)=>{if(n==1){let $=f.scale,_=z[$];if(_==null)return;let A=i[$];if(b==0){let N=A.range(s,A.min,A.max,$);A.min=N[0],A.max=N[1],nt=fs(A.min,r[0]),rt=fs(A.max,r[0]),rt-nt>1&&(r[0][nt]<A.min&&nt++,r[0][rt]>A.max&&rt--),f.min=is[nt],f.max=is[rt]}else f.show&&f.auto&&Ca(A,_,f,r[b],f.sorted);f.idxs[0]=nt,f.idxs[1]=rt}else if(b>0&&f.show&&f.auto){let[$,_]=f.facets,A=$.scale,N=_.scale,[L,I]=r[b],U=i[A],se=i[N];U!=null&&Ca(U,z[A],$,L,$.sorted),se!=null&&Ca(se,z[N],_,I,_.sorted),f.min=_.min,f.max=_.max}});for(let f in i){let b=i[f],$=z[f];if(b.from==null&&($==null||$.min==null)){let _=b.range(s,b.min==Ee?null:b.min,b.max==-Ee?null:b.max,f);b.min=_[0],b.max=_[1]}}}for(let f in i){let b=i[f];if(b.from!=null){let $=i[b.from];if($.min==null)b.min=b.max=null;else{let _=b.range(s,$.min,$.max,f);b.min=_[0],b.max=_[1]}}}let a={},u=!1;for(let f in i){let b=i[f],$=O[f];if($.min!=b.min||$.max!=b.max){$.min=b.min,$.max=b.max;let _=$.distr;$._min=_==3?zs($.min):_==4?kc($.min,$.asinh):_==100?$.fwd($.min):$.min,$._max=_==3?zs($.max):_==4?kc($.max,$.asinh):_==100?$.fwd($.max):$.max,a[f]=u=!0}}if(u){R.forEach((f,b)=>{n==2?b>0&&a.y&&(f._paths=null):a[f.scale]&&(f._paths=null)});for(let f in a)Tr=!0,lt("setScale",f);yt&&q.left>=0&&(Cn=zt=!0)}for(let f in z)z[f]=null}function zm(i){let a=Mc(nt-1,0,pt-1),u=Mc(rt+1,0,pt-1);for(;i[a]==null&&a>0;)a--;for(;i[u]==null&&u<pt-1;)u++;return[a,u]}function Gm(){if(pt>0){let i=R.some(a=>a._focus)&&At!=vs.alpha;i&&(g.globalAlpha=At=vs.alpha),R.forEach((a,u)=>{if(u>0&&a.show&&(Iu(u,!1),Iu(u,!0),a._paths==null)){let f=At;At!=a.alpha&&(g.globalAlpha=At=a.alpha);let b=n==2?[0,r[u][0].length-1]:zm(r[u]);a._paths=a.paths(s,u,b[0],b[1]),At!=f&&(g.globalAlpha=At=f)}}),R.forEach((a,u)=>{if(u>0&&a.show){let f=At;At!=a.alpha&&(g.globalAlpha=At=a.alpha),a._paths!=null&&Wu(u,!1);{let b=a._paths!=null?a._paths.gaps:null,$=a.points.show(s,u,nt,rt,b),_=a.points.filter(s,u,$,b);($||_)&&(a.points._paths=a.points.paths(s,u,nt,rt,_),Wu(u,!0))}At!=f&&(g.globalAlpha=At=f),lt("drawSeries",u)}}),i&&(g.globalAlpha=At=1)}}function Iu(i,a){let u=a?R[i].points:R[i];u._stroke=u.stroke(s,i),u._fill=u.fill(s,i)}function Wu(i,a){let u=a?R[i].points:R[i],{stroke:f,fill:b,clip:$,flags:_,_stroke:A=u._stroke,_fill:N=u._fill,_width:L=u.width}=u._paths;L=Re(L*we,3);let I=null,U=L%2/2;a&&N==null&&(N=L>0?"#fff":A);let se=u.pxAlign==1&&U>0;if(se&&g.translate(U,U),!a){let ve=Dt-L/2,be=Bt-L/2,ce=Rt+L,J=os+L;I=new Path2D,I.rect(ve,be,ce,J)}a?La(A,L,u.dash,u.cap,N,f,b,_,$):Jm(i,A,L,u.dash,u.cap,N,f,b,_,I,$),se&&g.translate(-U,-U)}function Jm(i,a,u,f,b,$,_,A,N,L,I){let U=!1;N!=0&&ee.forEach((se,ve)=>{if(se.series[0]==i){let be=R[se.series[1]],ce=r[se.series[1]],J=(be._paths||wi).band;bn(J)&&(J=se.dir==1?J[0]:J[1]);let j,Ce=null;be.show&&J&&Sb(ce,nt,rt)?(Ce=se.fill(s,ve)||$,j=be._paths.clip):J=null,La(a,u,f,b,Ce,_,A,N,L,I,j,J),U=!0}}),U||La(a,u,f,b,$,_,A,N,L,I)}let Vu=ho|Pc;function La(i,a,u,f,b,$,_,A,N,L,I,U){Cu(i,a,u,f,b),(N||L||U)&&(g.save(),N&&g.clip(N),L&&g.clip(L)),U?(A&Vu)==Vu?(g.clip(U),I&&g.clip(I),tl(b,_),el(i,$,a)):A&Pc?(tl(b,_),g.clip(U),el(i,$,a)):A&ho&&(g.save(),g.clip(U),I&&g.clip(I),tl(b,_),g.restore(),el(i,$,a)):(tl(b,_),el(i,$,a)),(N||L||U)&&g.restore()}function el(i,a,u){u>0&&(a instanceof Map?a.forEach((f,b)=>{g.strokeStyle=Xi=b,g.stroke(f)}):a!=null&&i&&g.stroke(a))}function tl(i,a){a instanceof Map?a.forEach((u,f)=>{g.fillStyle=Ar=f,g.fill(u)}):a!=null&&i&&g.fill(a)}function Qm(i,a,u,f){let b=F[i],$;if(f<=0)$=[0,0];else{let _=b._space=b.space(s,i,a,u,f),A=b._incrs=b.incrs(s,i,a,u,f,_);$=Ky(a,u,A,f,_)}return b._found=$}function Da(i,a,u,f,b,$,_,A,N,L){let I=_%2/2;S==1&&g.translate(I,I),Cu(A,_,N,L,A),g.beginPath();let U,se,ve,be,ce=b+(f==0||f==3?-$:$);u==0?(se=b,be=ce):(U=b,ve=ce);for(let J=0;J<i.length;J++)a[J]!=null&&(u==0?U=ve=i[J]:se=be=i[J],g.moveTo(U,se),g.lineTo(ve,be));g.stroke(),S==1&&g.translate(-I,-I)}function Zm(i){let a=!0;return F.forEach((u,f)=>{if(!u.show)return;let b=O[u.scale];if(b.min==null){u._show&&(a=!1,u._show=!1,Mr(!1));return}else u._show||(a=!1,u._show=!0,Mr(!1));let $=u.side,_=$%2,{min:A,max:N}=b,[L,I]=Qm(f,A,N,_==0?oe:W);if(I==0)return;let U=b.distr==2,se=u._splits=u.splits(s,f,A,N,L,I,U),ve=b.distr==2?se.map(j=>is[j]):se,be=b.distr==2?is[se[1]]-is[se[0]]:L,ce=u._values=u.values(s,u.filter(s,ve,f,I,be),f,I,be);u._rotate=$==2?u.rotate(s,ce,f,I):0;let J=u._size;u._size=ts(u.size(s,ce,f,i)),J!=null&&u._size!=J&&(a=!1)}),a}function Xm(i){let a=!0;return Ou.forEach((u,f)=>{let b=u(s,f,Dn,i);b!=tn[f]&&(a=!1),tn[f]=b}),a}function eg(){for(let i=0;i<F.length;i++){let a=F[i];if(!a.show||!a._show)continue;let u=a.side,f=u%2,b,$,_=a.stroke(s,i),A=u==0||u==3?-1:1,[N,L]=a._found;if(a.label!=null){let $t=a.labelGap*A,Vt=et((a._lpos+$t)*we);Lu(a.labelFont[0],_,"center",u==2?"top":Hp),g.save(),f==1?(b=$=0,g.translate(Vt,et(Bt+os/2)),g.rotate((u==3?-jl:jl)/2)):(b=et(Dt+Rt/2),$=Vt);let Vn=Nf(a.label)?a.label(s,i,N,L):a.label;g.fillText(Vn,b,$),g.restore()}if(L==0)continue;let I=O[a.scale],U=f==0?Rt:os,se=f==0?Dt:Bt,ve=a._splits,be=I.distr==2?ve.map($t=>is[$t]):ve,ce=I.distr==2?is[ve[1]]-is[ve[0]]:N,J=a.ticks,j=a.border,Ce=J.show?J.size:0,Ke=et(Ce*we),at=et((a.alignTo==2?a._size-Ce-a.gap:a.gap)*we),Te=a._rotate*-jl/180,qe=H(a._pos*we),It=(Ke+at)*A,wt=qe+It;$=f==0?wt:0,b=f==1?wt:0;let Jt=a.font[0],ls=a.align==1?lo:a.align==2?vc:Te>0?lo:Te<0?vc:f==0?"center":u==3?vc:lo,ks=Te||f==1?"middle":u==2?"top":Hp;Lu(Jt,_,ls,ks);let Wt=a.font[1]*a.lineGap,Qt=ve.map($t=>H(c($t,I,U,se))),as=a._values;for(let $t=0;$t<as.length;$t++){let Vt=as[$t];if(Vt!=null){f==0?b=Qt[$t]:$=Qt[$t],Vt=""+Vt;let Vn=Vt.indexOf(`
`)==-1?[Vt]:Vt.split(/\n/gm);for(let kt=0;kt<Vn.length;kt++){let rd=Vn[kt];Te?(g.save(),g.translate(b,$+kt*Wt),g.rotate(Te),g.fillText(rd,0,0),g.restore()):g.fillText(rd,b,$+kt*Wt)}}}J.show&&Da(Qt,J.filter(s,be,i,L,ce),f,u,qe,Ke,Re(J.width*we,3),J.stroke(s,i),J.dash,J.cap);let Ss=a.grid;Ss.show&&Da(Qt,Ss.filter(s,be,i,L,ce),f,f==0?2:1,f==0?Bt:Dt,f==0?os:Rt,Re(Ss.width*we,3),Ss.stroke(s,i),Ss.dash,Ss.cap),j.show&&Da([qe],[1],f==0?1:0,f==0?1:2,f==1?Bt:Dt,f==1?os:Rt,Re(j.width*we,3),j.stroke(s,i),j.dash,j.cap)}lt("drawAxes")}function Mr(i){R.forEach((a,u)=>{u>0&&(a._paths=null,i&&(n==1?(a.min=null,a.max=null):a.facets.forEach(f=>{f.min=null,f.max=null})))})}let sl=!1,Ia=!1,Yo=[];function tg(){Ia=!1;for(let i=0;i<Yo.length;i++)lt(...Yo[i]);Yo.length=0}function Nr(){sl||(Ib(Uu),sl=!0)}function sg(i,a=!1){sl=!0,Ia=a,i(s),Uu(),a&&Yo.length>0&&queueMicrotask(tg)}s.batch=sg;function Uu(){if(Ta&&(Bm(),Ta=!1),Tr&&(Um(),Tr=!1),Ji){if(Ie(E,lo,Ae),Ie(E,"top",Ze),Ie(E,gi,oe),Ie(E,bi,W),Ie(M,lo,Ae),Ie(M,"top",Ze),Ie(M,gi,oe),Ie(M,bi,W),Ie(w,gi,Ws),Ie(w,bi,Nn),v.width=et(Ws*we),v.height=et(Nn*we),F.forEach(({_el:i,_show:a,_size:u,_pos:f,side:b})=>{if(i!=null)if(a){let $=b===3||b===0?u:0,_=b%2==1;Ie(i,_?"left":"top",f-$),Ie(i,_?"width":"height",u),Ie(i,_?"top":"left",_?Ze:Ae),Ie(i,_?"height":"width",_?W:oe),Rc(i,tr)}else Yt(i,tr)}),Xi=Ar=Ea=Aa=Ma=Na=Oa=Pa=Ra=null,At=1,qo(!0),Ae!=Sr||Ze!=On||oe!=ys||W!=Pn){Mr(!1);let i=oe/ys,a=W/Pn;if(yt&&!Cn&&q.left>=0){q.left*=i,q.top*=a,Or&&Ps(Or,et(q.left),0,oe,W),Pr&&Ps(Pr,0,et(q.top),oe,W);for(let u=0;u<Gt.length;u++){let f=Gt[u];f!=null&&(Er[u]*=i,Rr[u]*=a,Ps(f,ts(Er[u]),ts(Rr[u]),oe,W))}}if(Pe.show&&!Qi&&Pe.left>=0&&Pe.width>0){Pe.left*=i,Pe.width*=i,Pe.top*=a,Pe.height*=a;for(let u in Fa)Ie(Dr,u,Pe[u])}Sr=Ae,On=Ze,ys=oe,Pn=W}lt("setSize"),Ji=!1}Ws>0&&Nn>0&&(g.clearRect(0,0,v.width,v.height),lt("drawClear"),re.forEach(i=>i()),lt("draw")),Pe.show&&Qi&&(nl(Pe),Qi=!1),yt&&Cn&&(Wn(null,!0,!1),Cn=!1),ae.show&&ae.live&&zt&&(Ha(),zt=!1),p||(p=!0,s.status=1,lt("ready")),Ho=!1,sl=!1}s.redraw=(i,a)=>{Tr=a||!1,i!==!1?nn(V,P.min,P.max):Nr()};function Wa(i,a){let u=O[i];if(u.from==null){if(pt==0){let f=u.range(s,a.min,a.max,i);a.min=f[0],a.max=f[1]}if(a.min>a.max){let f=a.min;a.min=a.max,a.max=f}if(pt>1&&a.min!=null&&a.max!=null&&a.max-a.min<1e-16)return;i==V&&u.distr==2&&pt>0&&(a.min=fs(a.min,r[0]),a.max=fs(a.max,r[0]),a.min==a.max&&a.max++),z[i]=a,Ta=!0,Nr()}}s.setScale=Wa;let Va,Ua,Or,Pr,Hu,Yu,Cr,Lr,Fu,Ku,Oe,Ue,sn=!1,ft=q.drag,ot=ft.x,it=ft.y;yt&&(q.x&&(Va=es(lb,M)),q.y&&(Ua=es(ab,M)),P.ori==0?(Or=Va,Pr=Ua):(Or=Ua,Pr=Va),Oe=q.left,Ue=q.top);let Pe=s.select=Je({show:!0,over:!0,left:0,width:0,top:0,height:0},t.select),Dr=Pe.show?es(ib,Pe.over?M:E):null;function nl(i,a){if(Pe.show){for(let u in i)Pe[u]=i[u],u in Fa&&Ie(Dr,u,i[u]);a!==!1&&lt("setSelect")}}s.setSelect=nl;function ng(i){if(R[i].show)Qe&&Rc(Fe[i],tr);else if(Qe&&Yt(Fe[i],tr),yt){let u=xr?Gt[0]:Gt[i];u!=null&&Ps(u,-10,-10,oe,W)}}function nn(i,a,u){Wa(i,{min:a,max:u})}function ws(i,a,u,f){a.focus!=null&&ag(i),a.show!=null&&R.forEach((b,$)=>{$>0&&(i==$||i==null)&&(b.show=a.show,ng($),n==2?(nn(b.facets[0].scale,null,null),nn(b.facets[1].scale,null,null)):nn(b.scale,null,null),Nr())}),u!==!1&&lt("setSeries",i,a),f&&jo("setSeries",s,i,a)}s.setSeries=ws;function rg(i,a){Je(ee[i],a)}function og(i,a){i.fill=pe(i.fill||null),i.dir=ye(i.dir,-1),a=a??ee.length,ee.splice(a,0,i)}function ig(i){i==null?ee.length=0:ee.splice(i,1)}s.addBand=og,s.setBand=rg,s.delBand=ig;function lg(i,a){R[i].alpha=a,yt&&Gt[i]!=null&&(Gt[i].style.opacity=a),Qe&&Fe[i]&&(Fe[i].style.opacity=a)}let Vs,rn,In,Ir={focus:!0};function ag(i){if(i!=In){let a=i==null,u=vs.alpha!=1;R.forEach((f,b)=>{if(n==1||b>0){let $=a||b==0||b==i;f._focus=a?null:$,u&&lg(b,$?1:vs.alpha)}}),In=i,u&&Nr()}}Qe&&_r&&vt(qp,$e,i=>{q._lock||(Ln(i),In!=null&&ws(null,Ir,!0,ze.setSeries))});function $s(i,a,u){let f=O[a];u&&(i=i/we-(f.ori==1?Ze:Ae));let b=oe;f.ori==1&&(b=W,i=b-i),f.dir==-1&&(i=b-i);let $=f._min,_=f._max,A=i/b,N=$+(_-$)*A,L=f.distr;return L==3?uo(10,N):L==4?_b(N,f.asinh):L==100?f.bwd(N):N}function cg(i,a){let u=$s(i,V,a);return fs(u,r[0],nt,rt)}s.valToIdx=i=>fs(i,r[0]),s.posToIdx=cg,s.posToVal=$s,s.valToPos=(i,a,u)=>O[a].ori==0?o(i,O[a],u?Rt:oe,u?Dt:0):l(i,O[a],u?os:W,u?Bt:0),s.setCursor=(i,a,u)=>{Oe=i.left,Ue=i.top,Wn(null,a,u)};function qu(i,a){Ie(Dr,lo,Pe.left=i),Ie(Dr,gi,Pe.width=a)}function ju(i,a){Ie(Dr,"top",Pe.top=i),Ie(Dr,bi,Pe.height=a)}let Fo=P.ori==0?qu:ju,Ko=P.ori==1?qu:ju;function ug(){if(Qe&&ae.live)for(let i=n==2?1:0;i<R.length;i++){if(i==0&&jt)continue;let a=ae.values[i],u=0;for(let f in a)bs[i][u++].firstChild.nodeValue=a[f]}}function Ha(i,a){if(i!=null&&(i.idxs?i.idxs.forEach((u,f)=>{Se[f]=u}):Ab(i.idx)||Se.fill(i.idx),ae.idx=Se[0]),Qe&&ae.live){for(let u=0;u<R.length;u++)(u>0||n==1&&!jt)&&dg(u,Se[u]);ug()}zt=!1,a!==!1&&lt("setLegend")}s.setLegend=Ha;function dg(i,a){let u=R[i],f=i==0&&ie==2?is:r[i],b;jt?b=u.values(s,i,a)??en:(b=u.value(s,a==null?null:f[a],i,a),b=b==null?en:{_:b}),ae.values[i]=b}function Wn(i,a,u){Fu=Oe,Ku=Ue,[Oe,Ue]=q.move(s,Oe,Ue),q.left=Oe,q.top=Ue,yt&&(Or&&Ps(Or,et(Oe),0,oe,W),Pr&&Ps(Pr,0,et(Ue),oe,W));let f,b=nt>rt;Vs=Ee,rn=null;let $=P.ori==0?oe:W,_=P.ori==1?oe:W;if(Oe<0||pt==0||b){f=q.idx=null;for(let A=0;A<R.length;A++){let N=Gt[A];N!=null&&Ps(N,-10,-10,oe,W)}_r&&ws(null,Ir,!0,i==null&&ze.setSeries),ae.live&&(Se.fill(f),zt=!0)}else{let A,N,L;n==1&&(A=P.ori==0?Oe:Ue,N=$s(A,V),f=q.idx=fs(N,r[0],nt,rt),L=K(r[0][f],P,$,0));let I=-10,U=-10,se=0,ve=0,be=!0,ce="",J="";for(let j=n==2?1:0;j<R.length;j++){let Ce=R[j],Ke=Se[j],at=Ke==null?null:n==1?r[j][Ke]:r[j][1][Ke],Te=q.dataIdx(s,j,f,N),qe=Te==null?null:n==1?r[j][Te]:r[j][1][Te];if(zt=zt||qe!=at||Te!=Ke,Se[j]=Te,j>0&&Ce.show){let It=Te==null?-10:Te==f?L:K(n==1?r[0][Te]:r[j][0][Te],P,$,0),wt=qe==null?-10:te(qe,n==1?O[Ce.scale]:O[Ce.facets[1].scale],_,0);if(_r&&qe!=null){let Jt=P.ori==1?Oe:Ue,ls=tt(vs.dist(s,j,Te,wt,Jt));if(ls<Vs){let ks=vs.bias;if(ks!=0){let Wt=$s(Jt,Ce.scale),Qt=qe>=0?1:-1,as=Wt>=0?1:-1;as==Qt&&(as==1?ks==1?qe>=Wt:qe<=Wt:ks==1?qe<=Wt:qe>=Wt)&&(Vs=ls,rn=j)}else Vs=ls,rn=j}}if(zt||xr){let Jt,ls;P.ori==0?(Jt=It,ls=wt):(Jt=wt,ls=It);let ks,Wt,Qt,as,Ss,$t,Vt=!0,Vn=ht.bbox;if(Vn!=null){Vt=!1;let kt=Vn(s,j);Qt=kt.left,as=kt.top,ks=kt.width,Wt=kt.height}else Qt=Jt,as=ls,ks=Wt=ht.size(s,j);if($t=ht.fill(s,j),Ss=ht.stroke(s,j),xr)j==rn&&Vs<=vs.prox&&(I=Qt,U=as,se=ks,ve=Wt,be=Vt,ce=$t,J=Ss);else{let kt=Gt[j];kt!=null&&(Er[j]=Qt,Rr[j]=as,Zp(kt,ks,Wt,Vt),Jp(kt,$t,Ss),Ps(kt,ts(Qt),ts(as),oe,W))}}}}if(xr){let j=vs.prox,Ce=In==null?Vs<=j:Vs>j||rn!=In;if(zt||Ce){let Ke=Gt[0];Ke!=null&&(Er[0]=I,Rr[0]=U,Zp(Ke,se,ve,be),Jp(Ke,ce,J),Ps(Ke,ts(I),ts(U),oe,W))}}}if(Pe.show&&sn)if(i!=null){let[A,N]=ze.scales,[L,I]=ze.match,[U,se]=i.cursor.sync.scales,ve=i.cursor.drag;if(ot=ve._x,it=ve._y,ot||it){let{left:be,top:ce,width:J,height:j}=i.select,Ce=i.scales[U].ori,Ke=i.posToVal,at,Te,qe,It,wt,Jt=A!=null&&L(A,U),ls=N!=null&&I(N,se);Jt&&ot?(Ce==0?(at=be,Te=J):(at=ce,Te=j),qe=O[A],It=K(Ke(at,U),qe,$,0),wt=K(Ke(at+Te,U),qe,$,0),Fo(hs(It,wt),tt(wt-It))):Fo(0,$),ls&&it?(Ce==1?(at=be,Te=J):(at=ce,Te=j),qe=O[N],It=te(Ke(at,se),qe,_,0),wt=te(Ke(at+Te,se),qe,_,0),Ko(hs(It,wt),tt(wt-It))):Ko(0,_)}else Ka()}else{let A=tt(Fu-Hu),N=tt(Ku-Yu);if(P.ori==1){let se=A;A=N,N=se}ot=ft.x&&A>=ft.dist,it=ft.y&&N>=ft.dist;let L=ft.uni;L!=null?ot&&it&&(ot=A>=L,it=N>=L,!ot&&!it&&(N>A?it=!0:ot=!0)):ft.x&&ft.y&&(ot||it)&&(ot=it=!0);let I,U;ot&&(P.ori==0?(I=Cr,U=Oe):(I=Lr,U=Ue),Fo(hs(I,U),tt(U-I)),it||Ko(0,_)),it&&(P.ori==1?(I=Cr,U=Oe):(I=Lr,U=Ue),Ko(hs(I,U),tt(U-I)),ot||Fo(0,$)),!ot&&!it&&(Fo(0,0),Ko(0,0))}if(ft._x=ot,ft._y=it,i==null){if(u){if(nd!=null){let[A,N]=ze.scales;ze.values[0]=A!=null?$s(P.ori==0?Oe:Ue,A):null,ze.values[1]=N!=null?$s(P.ori==1?Oe:Ue,N):null}jo(wc,s,Oe,Ue,oe,W,f)}if(_r){let A=u&&ze.setSeries,N=vs.prox;In==null?Vs<=N&&ws(rn,Ir,!0,A):Vs>N?ws(null,Ir,!0,A):rn!=In&&ws(rn,Ir,!0,A)}}zt&&(ae.idx=f,Ha()),a!==!1&&lt("setCursor")}let on=null;Object.defineProperty(s,"rect",{get(){return on==null&&qo(!1),on}});function qo(i=!1){i?on=null:(on=M.getBoundingClientRect(),lt("syncRect",on))}function Bu(i,a,u,f,b,$,_){q._lock||sn&&i!=null&&i.movementX==0&&i.movementY==0||(Ya(i,a,u,f,b,$,_,!1,i!=null),i!=null?Wn(null,!0,!0):Wn(a,!0,!1))}function Ya(i,a,u,f,b,$,_,A,N){if(on==null&&qo(!1),Ln(i),i!=null)u=i.clientX-on.left,f=i.clientY-on.top;else{if(u<0||f<0){Oe=-10,Ue=-10;return}let[L,I]=ze.scales,U=a.cursor.sync,[se,ve]=U.values,[be,ce]=U.scales,[J,j]=ze.match,Ce=a.axes[0].side%2==1,Ke=P.ori==0?oe:W,at=P.ori==1?oe:W,Te=Ce?$:b,qe=Ce?b:$,It=Ce?f:u,wt=Ce?u:f;if(be!=null?u=J(L,be)?c(se,O[L],Ke,0):-10:u=Ke*(It/Te),ce!=null?f=j(I,ce)?c(ve,O[I],at,0):-10:f=at*(wt/qe),P.ori==1){let Jt=u;u=f,f=Jt}}N&&(a==null||a.cursor.event.type==wc)&&((u<=1||u>=oe-1)&&(u=Xn(u,oe)),(f<=1||f>=W-1)&&(f=Xn(f,W))),A?(Hu=u,Yu=f,[Cr,Lr]=q.move(s,u,f)):(Oe=u,Ue=f)}let Fa={width:0,height:0,left:0,top:0};function Ka(){nl(Fa,!1)}let zu,Gu,Ju,Qu;function Zu(i,a,u,f,b,$,_){sn=!0,ot=it=ft._x=ft._y=!1,Ya(i,a,u,f,b,$,_,!0,!1),i!=null&&(vt($c,xc,Xu,!1),jo(Fp,s,Cr,Lr,oe,W,null));let{left:A,top:N,width:L,height:I}=Pe;zu=A,Gu=N,Ju=L,Qu=I}function Xu(i,a,u,f,b,$,_){sn=ft._x=ft._y=!1,Ya(i,a,u,f,b,$,_,!1,!0);let{left:A,top:N,width:L,height:I}=Pe,U=L>0||I>0,se=zu!=A||Gu!=N||Ju!=L||Qu!=I;if(U&&se&&nl(Pe),ft.setScale&&U&&se){let ve=A,be=L,ce=N,J=I;if(P.ori==1&&(ve=N,be=I,ce=A,J=L),ot&&nn(V,$s(ve,V),$s(ve+be,V)),it)for(let j in O){let Ce=O[j];j!=V&&Ce.from==null&&Ce.min!=Ee&&nn(j,$s(ce+J,j),$s(ce,j))}Ka()}else q.lock&&(q._lock=!q._lock,Wn(a,!0,i!=null));i!=null&&(kr($c,xc),jo($c,s,Oe,Ue,oe,W,null))}function pg(i,a,u,f,b,$,_){if(q._lock)return;Ln(i);let A=sn;if(sn){let N=!0,L=!0,I=10,U,se;P.ori==0?(U=ot,se=it):(U=it,se=ot),U&&se&&(N=Oe<=I||Oe>=oe-I,L=Ue<=I||Ue>=W-I),U&&N&&(Oe=Oe<Cr?0:oe),se&&L&&(Ue=Ue<Lr?0:W),Wn(null,!0,!0),sn=!1}Oe=-10,Ue=-10,Se.fill(null),Wn(null,!0,!0),A&&(sn=A)}function ed(i,a,u,f,b,$,_){q._lock||(Ln(i),xa(),Ka(),i!=null&&jo(jp,s,Oe,Ue,oe,W,null))}function td(){F.forEach(qy),_a(s.width,s.height,!0)}sr(Bl,co,td);let Wr={};Wr.mousedown=Zu,Wr.mousemove=Bu,Wr.mouseup=Xu,Wr.dblclick=ed,Wr.setSeries=(i,a,u,f)=>{let b=ze.match[2];u=b(s,a,u),u!=-1&&ws(u,f,!0,!1)},yt&&(vt(Fp,M,Zu),vt(wc,M,Bu),vt(Kp,M,i=>{Ln(i),qo(!1)}),vt(qp,M,pg),vt(jp,M,ed),Cc.add(s),s.syncRect=qo);let rl=s.hooks=t.hooks||{};function lt(i,a,u){Ia?Yo.push([i,a,u]):i in rl&&rl[i].forEach(f=>{f.call(null,s,a,u)})}(t.plugins||[]).forEach(i=>{for(let a in i.hooks)rl[a]=(rl[a]||[]).concat(i.hooks[a])});let sd=(i,a,u)=>u,ze=Je({key:null,setSeries:!1,filters:{pub:nf,sub:nf},scales:[V,R[1]?R[1].scale:null],match:[rf,rf,sd],values:[null,null]},q.sync);ze.match.length==2&&ze.match.push(sd),q.sync=ze;let nd=ze.key,qa=th(nd);function jo(i,a,u,f,b,$,_){ze.filters.pub(i,a,u,f,b,$,_)&&qa.pub(i,a,u,f,b,$,_)}qa.sub(s);function fg(i,a,u,f,b,$,_){ze.filters.sub(i,a,u,f,b,$,_)&&Wr[i](null,a,u,f,b,$,_)}s.pub=fg;function hg(){qa.unsub(s),Cc.delete(s),Mn.clear(),Ac(Bl,co,td),m.remove(),$e?.remove(),lt("destroy")}s.destroy=hg;function ja(){lt("init",t,r),Pu(r||t.data,!1),z[V]?Wa(V,z[V]):xa(),Qi=Pe.show&&(Pe.width>0||Pe.height>0),Cn=zt=!0,_a(t.width,t.height)}return R.forEach(Nu),F.forEach(jm),e?e instanceof HTMLElement?(e.appendChild(m),ja()):e(s,ja):ja(),s}st.assign=Je;st.fmtNum=Hc;st.rangeNum=zl;st.rangeLog=Ql;st.rangeAsinh=Vc;st.orient=rr;st.pxRatio=we;st.join=Db;st.fmtDate=Fc,st.tzDate=Bb;st.sync=th;{st.addGap=Ay,st.clipGaps=ea;let t=st.paths={points:lh};t.linear=ch,t.stepped=Oy,t.bars=Py,t.spline=Ly}var jy={write:Hr,limits:Gy,line:"yes",area:"yes-tint",labelRoom:48},yh={write:t=>Mt(t,Be).text,limits:(t,r)=>st.rangeNum(Math.min(0,t),Math.max(.01,r),.1,!0),line:"ink",area:"raised",labelRoom:96},fh={tall:260,low:200},hh={wide:140,narrow:100},mh=16,Zc=60,vh=60*Zc,Jc=24*vh,By=[1,2,5,10,30,...[1,5,10,30].map(t=>t*Zc),...[1,2,4,6,12].map(t=>t*vh),...[1,2,3,7,14,30,90,180,365].map(t=>t*Jc)],gh="13px system-ui, sans-serif",zy="600 13px system-ui, sans-serif",ms,vo,ki,Si,_t,Qc,wh,$h,kh,Sh,Th,yo=class extends X{constructor(){super(...arguments);x(this,_t);this.lines=[];this.scale=jy;x(this,ms);x(this,vo,"");x(this,ki,"");x(this,Si,new ResizeObserver(()=>h(this,ms)?.setSize(k(this,_t,Qc).call(this))))}disconnectedCallback(){super.disconnectedCallback(),h(this,Si).disconnect(),h(this,ms)?.destroy(),C(this,ms,void 0)}render(){let{write:e}=this.scale,s=this.lines.map(({name:n,points:o})=>{let[l,c]=[o[0],o.at(-1)];return l&&c?`${n}: from ${e(l[1])} on ${Ys(l[0])} to ${e(c[1])} now.`:""});return d`<div class="chart" role="img" aria-label=${s.join(" ")||"No trades yet"}></div>`}updated(e){let s=this.querySelector(".chart"),n=k(this,_t,wh).call(this),o=JSON.stringify([n,this.lines.map(({name:p,chosen:m})=>[p,m])]),l=JSON.stringify(this.lines.map(({points:p})=>[p.length,p[0],p.at(-1)]));if(o===h(this,vo)&&l===h(this,ki)&&h(this,ms))return;let c=st.join(this.lines.map(({points:p})=>[p.map(([m])=>m/1e3),p.map(([,m])=>m)]));o===h(this,vo)&&h(this,ms)?h(this,ms).setData(c):(h(this,ms)?.destroy(),C(this,ms,new st(k(this,_t,$h).call(this,n),c,s)),h(this,Si).observe(s)),C(this,vo,o),C(this,ki,l)}};ms=new WeakMap,vo=new WeakMap,ki=new WeakMap,Si=new WeakMap,_t=new WeakSet,Qc=function(){return{width:this.querySelector(".chart").clientWidth,height:innerWidth<760?fh.low:fh.tall}},wh=function(){let e=n=>(this.style.color=`var(--${n})`,getComputedStyle(this).color),s={ofLines:this.lines.map((n,o)=>e(this.lines.length>1?`answer-${o+1}`:this.scale.line)),tint:e(this.scale.area),line:e("line"),soft:e("soft")};return this.style.color="",s},$h=function(e){let s=this.lines.length===1,n={stroke:e.soft,font:gh,ticks:{show:!1}};return{...k(this,_t,Qc).call(this),padding:[8,s?0:bh(),0,0],legend:{show:!1},cursor:{y:!1,points:{size:8},drag:{setScale:!1}},scales:{y:{range:(o,l,c)=>this.scale.limits(l,c)}},axes:[{...n,grid:{show:!1},space:100,incrs:By,size:28,values:(o,l,c,p,m)=>l.map(v=>Jy(o,v)?"":Zy(v*1e3,m))},{...n,side:1,size:s?this.scale.labelRoom:0,gap:8,grid:{stroke:e.line,width:1},splits:(o,l,c,p)=>[c,(c+p)/2,p],values:(o,l)=>l.map(c=>s&&!k(this,_t,kh).call(this,o,c)?this.scale.write(c):"")}],series:[{},...this.lines.map(({chosen:o,name:l},c)=>({label:l,stroke:e.ofLines[c],width:o?s?2.5:3:1.5,fill:s?e.tint:void 0,points:{show:!1},spanGaps:!0}))],hooks:{draw:[o=>k(this,_t,Sh).call(this,o,e,s)],setCursor:[o=>k(this,_t,Th).call(this,o)]}}},kh=function({scales:e,height:s},n){let{min:o=0,max:l=1}=e.y,c=this.lines[0]?.points.at(-1)?.[1]??NaN;return s*Math.abs(n-c)/(l-o)<mh},Sh=function(e,s,n){let{ctx:o,bbox:l}=e,c=devicePixelRatio,p=this.lines.flatMap(({name:v,points:g,chosen:w},E)=>{let M=g.at(-1);return M?[{text:`${n?"":`${v} `}${this.scale.write(M[1])}`,y:e.valToPos(M[1],"y",!0),chosen:w,color:s.ofLines[E]}]:[]}).sort((v,g)=>v.y-g.y);o.save(),o.textBaseline="middle",o.textAlign="left";let m=-1/0;for(let{text:v,y:g,chosen:w,color:E}of p){let M=Math.max(g,m);m=M+mh*c,o.font=(w?zy:gh).replace("13px",`${13*c}px`);let S=l.left+l.width+8*c;o.fillStyle=E,o.fillText(Xy(o,v,(bh()-8)*c),S,M)}o.restore()},Th=function(e){let{idx:s,left:n}=e.cursor,o=this.lines.findIndex(m=>m.chosen)+1,l=s==null?null:e.data[o]?.[s],c=e.over.querySelector(".hint");if(c||(c=document.createElement("span"),c.className="hint",e.over.append(c)),c.hidden=l==null,l==null||s==null)return;c.textContent=`${this.scale.write(l)} \xB7 ${Ys(e.data[0][s]*1e3)}`;let p=e.over.clientWidth-c.offsetWidth;c.style.left=`${Math.max(0,Math.min(p,(n??0)-c.offsetWidth/2))}px`},T([_e({attribute:!1})],yo.prototype,"lines",2),T([_e({attribute:!1})],yo.prototype,"scale",2),yo=T([Z("price-chart")],yo);function Gy(t,r){let[e,s]=[100*t,100*r];for(let n of[5,10,25]){let o=Math.max(0,n*(Math.ceil(e/n)-1));if(s<=o+2*n&&o+2*n<=100)return[o/100,(o+2*n)/100]}return[0,1]}var bh=()=>innerWidth<760?hh.narrow:hh.wide,Jy=({scales:t},r)=>r-t.x.min<.04*(t.x.max-t.x.min),Qy={second:Go({timeStyle:"medium"}),hour:Go({timeStyle:"short"}),day:Go({day:"numeric",month:"short"}),month:Go({month:"short",year:"numeric"})},Zy=(t,r)=>Qy[r<Zc?"second":r<Jc?"hour":r<28*Jc?"day":"month"].format(t);function Xy(t,r,e){if(t.measureText(r).width<=e)return r;let s=r.slice(r.lastIndexOf(" ")),n=r.slice(0,-s.length);for(;n&&t.measureText(`${n}\u2026${s}`).width>e;)n=n.slice(0,-1);return`${n}\u2026${s}`}var su=6e4,ra=1440*su,oa={Hour:60*su,Day:ra,Week:7*ra,Month:30*ra,All:3650*ra},_h={"1s":1,"10s":10,"1m":60,"5m":300,"15m":900,"1h":3600,"6h":21600,"1d":86400},ev=750,tv=5,sv=5e3,Xc=1e3,xh={step:su,loadedAt:0,data:{}},wn,Ti,eu,vn=class extends X{constructor(){super(...arguments);x(this,Ti);this.markets=[];this.candles=xh;x(this,wn,"")}willUpdate(e){let s=h(this,Ti,eu).map(({id:l})=>l).sort((l,c)=>l-c),n=`${s} ${this.range} ${Jo()}`;if(n===h(this,wn))return;C(this,wn,n);let o=tu(this.chosen);Eh(s,o-oa[this.range??"All"],o,He(this.chosen)&&o===this.chosen.closes_at).catch(()=>(y.status?.history&&setTimeout(()=>n===h(this,wn)&&C(this,wn,""),sv),xh)).then(l=>n===h(this,wn)&&(this.candles=l))}render(){let{chosen:e,markets:s}=this,n=Es(e),o=He(e)?d`<p class="now"><b>${Rs(e)}</b></p>`:n?d`<p class="now">
            <b class="live">${Hr(n)}</b> chance of ${he(e,"yes")}
            ${e.series?"":ml(e)}
          </p>`:d`<p class="now">No price yet</p>`,l=h(this,Ti,eu).sort((v,g)=>v.id-g.id).map(v=>({name:v.name,chosen:v===e,points:nv(v,this.candles,oa[this.range??"All"])})),c={Hour:"Hour",Day:"Day",Week:"Week",Month:"Month",All:"All"},p=tu(e)-Math.min(...l.map(({points:v})=>v[0]?.[0]??1/0)),m=Object.keys(oa).find(v=>p<=oa[v])??"All";return d`<section aria-label="Chance over time">
      <div class="bar">
        ${s.length>1?d`<h2>Chances</h2>`:o}
        ${bt("range","Time shown",c,this.range??m,v=>this.range=v)}
      </div>
      ${l.some(({points:v})=>v.length)?d`<price-chart .lines=${l}></price-chart>`:d`<p class="empty">No trades yet</p>`}
    </section>`}};wn=new WeakMap,Ti=new WeakSet,eu=function(){let e=[...this.markets].sort((s,n)=>Number(Es(n))-Number(Es(s)));return[this.chosen,...e.filter(({id:s})=>s!==this.chosen.id)].slice(0,tv)},T([_e({attribute:!1})],vn.prototype,"markets",2),T([_e({attribute:!1})],vn.prototype,"chosen",2),T([D()],vn.prototype,"range",2),T([D()],vn.prototype,"candles",2),vn=T([Z("event-chart")],vn);function tu(t){let r=Le()-(xe()-y.stream.heard);return Math.min(He(t)&&t.closes_at||1/0,Math.ceil(r/Xc)*Xc)}async function Eh(t,r,e,s,n){let o=([,E])=>e-r<=ev*E*1e3,[l,c]=Object.entries(_h).find(o)??["1d",_h["1d"]],p=c*1e3;if(n&&p>=n.step)return n;let m=`markets=${t}&interval=${l}&from=${r-r%p}${s?`&to=${e}`:""}`,{data:v}=await St(`/v1/candles?${m}`,Math.min(30,c)),g=Math.min(...Object.values(v).map(E=>E[0]?.[0]??1/0)),w={step:p,loadedAt:e,data:v};return g===1/0?w:Eh(t,Math.max(r,g),e,s,w)}function nv(t,{data:r,step:e,loadedAt:s},n){let[o,l]=[r[t.id]??[],tu(t)],c=y.trades.get(t.id)?.toReversed()??[],p=o[0]?[[o[0][0],Number(o[0][1])],...o.map(([S,,,,H])=>[Math.min(S+e,s),Number(H)])]:c.map(({time:S,price:H})=>[S,Number(H)]),m=y.tickers.trail(t.id),v=[...p.filter(([S])=>S<(m[0]?.[0]??1/0)),...m],g=[],w=(S,H)=>{let Y=g.at(-1);Y&&S-Y[0]>1.5*Xc&&(S-Y[0]>1.5*e||S>s)&&g.push([S-1,Y[1]]),g.push([Math.max(S,(Y?.[0]??0)+1),H])},E=Math.max(0,v.findLastIndex(([S])=>S<=l-n));for(let[S,H]of v.slice(E))S<=l&&w(Math.max(S,l-n),H);let M=He(t)?t.last_price:Es(t);return g.length&&w(l,M===null?g.at(-1)[1]:Number(M)),g}var rv={price_to_beat:"Price to beat",value:"Final price",start_time:"Start",time:"End",outcome:"Outcome",source:"Source",match:"Its number for the match",rule:"Rule",result:"A YES share pays"};function ov(t){try{let r=JSON.parse(t,id);if(!r||typeof r!="object"||Array.isArray(r))return[];let e=Object.entries(r);return e.every(([,s])=>typeof s=="string")?e:[]}catch{return[]}}function iv(t,r){return t==="result"?Q(r):t==="value"||t==="price_to_beat"?Yr(r):t.endsWith("time")?r.replace(/^([\d-]+)T([\d:.]+)Z$/,"$1 $2 UTC"):r}function Rh({evidence:t,up_or_down:r,sides:e}){if(!t)return"";let s=new Map(ov(t.text)),n=e?.length?`A share of ${e[0]}`:r?"An Up share":"A YES share",o=Object.entries(rv).filter(([l])=>s.has(l));return d`<section>
    <h2>Evidence</h2>
    ${o.length?d`<dl class="facts">
            ${o.map(([l,c])=>d`<dt>${c.replace("A YES share",()=>n)}</dt>
                  <dd>${iv(l,s.get(l))}</dd>`)}
          </dl>`:d`<p class="text">${t.text}</p>`}
    <details class="changes">
      <summary>Check it yourself</summary>
      <small>The exact text</small>
      <p class="text"><code>${t.text}</code></p>
      <small>Its BLAKE3 hash, as the exchange's log has it</small>
      <p class="text"><code>${t.hash}</code></p>
    </details>
  </section>`}function lv(t,r,e,s){let n=c=>y.orders.filter(p=>p.market===t.id&&p.side==="buy"==(p.outcome===e)).filter(p=>Math.abs(Number(p.price)-(p.side==="buy"?c:1-c))<1e-9).reduce((p,{remaining:m})=>p+Number(m),0),[o,l]=[0,0];for(let[c,p]of r.levels(e).bids){if(o>=s)break;let m=Math.min(s-o,Math.max(0,p-n(c)));o+=m,l+=m*(c-jd(t,c,t.fee.taker_bps))}return{sold:o,total:l}}function av(t,r,e,s){let n=y.books.get(t.id);if(!n)return"";let{sold:o,total:l}=lv(t,n,r,e);if(o<Xa/2)return d`<small>Nobody buys at the moment</small>`;let c=s?Mt(l-o*Number(s)):void 0,p=e-o<Xa/2?"if you sell now":`for the ${Me(o)} that you can sell now`;return d`<b class="live">${Q(l)}</b>
    ${c&&d`<span class=${c.tone}>${c.text}</span>`}<br />
    <small>${p}${t.fee.taker_bps?", after the fee":""}</small>`}function Ah(t,r){let e=y.position(t.id);return["yes","no"].filter(s=>Number(e?.[s])).map(s=>{let[n,o]=[he(t,s),Number(e[s])],l=Number(e.yes)&&Number(e.no)?null:e.average_price;return d`<section class="panel bar ${s}">
        <p>
          <b>You hold ${Me(o)} ${n}</b><br /><small
            >${l?`bought at ${Ur(l)} \xB7 `:""}pays ${Q(o)} if ${n}</small
          >
        </p>
        ${He(t)?"":d`<p>${av(t,s,o,l)}</p>
                <button @click=${()=>r(s)}>Sell</button>`}
      </section>`})}var ko=(t,r,e)=>d`<b class=${r}>${Me(e)} ${he(t,r)}</b>`,$n=t=>t?d`<a href="/events/${t.event}?market=${t.id}">${t.name}</a>
        <small>${cl(t)}</small>`:"",$o,or,Mh,nu,wo=class extends X{constructor(){super(...arguments);x(this,or);this.trouble="";x(this,$o,new Set)}render(){let{markets:e}=this,s=y.orders.filter(({market:n})=>e?.some(({id:o})=>o===n)??!0);return s.length?d`<section>
      ${e?d`<h2>Your open orders</h2>`:""}
      ${this.trouble?d`<p class="note" role="alert">${this.trouble}</p>`:""}
      <table class="wide">
        <thead>
          <tr>
            <th>Order</th>
            <th class="far">Filled</th>
            <th>Set aside</th>
            <th>
              ${s.length>1&&!e?d`<button @click=${()=>k(this,or,nu).call(this,"",s)}>Cancel all</button>`:d`<span class="hidden">Cancel</span>`}
            </th>
          </tr>
        </thead>
        <tbody>
          ${s.map(n=>k(this,or,Mh).call(this,n))}
        </tbody>
      </table>
    </section>`:e?"":d`<p class="empty">No open orders. A limit order that waits in the book is shown here.</p>`}};$o=new WeakMap,or=new WeakSet,Mh=function(e){let{markets:s}=this,n=s?.find(({id:l})=>l===e.market)??y.markets.get(e.market),o=s?s.length>1?d`<small>${n?.name}</small>`:"":$n(n);return d`<tr>
      <td>
        ${e.side==="buy"?"Buy":"Sell"} ${ko(n,e.outcome,e.shares)} at
        ${Nt(e.price)} ${o}
      </td>
      <td class="far">${Me(e.filled)} of ${Me(e.shares)}</td>
      <td>
        ${e.side==="buy"?Q(Number(e.remaining)*Number(e.price)):`${Me(e.remaining)} ${he(n,e.outcome)}`}
      </td>
      <td>
        <button
          ?disabled=${h(this,$o).has(e.order_id)}
          @click=${()=>k(this,or,nu).call(this,`/${e.order_id}`,[e])}
        >
          Cancel
        </button>
      </td>
    </tr>`},nu=async function(e,s){this.trouble="";for(let{order_id:n}of s)h(this,$o).add(n);this.requestUpdate(),await an(`/v1/orders${e}`).catch(n=>this.trouble=`Not cancelled yet. ${je(n)}`);for(let{order_id:n}of s)h(this,$o).delete(n);this.requestUpdate()},T([_e({attribute:!1})],wo.prototype,"markets",2),T([D()],wo.prototype,"trouble",2),wo=T([Z("open-orders")],wo);var kn=6,cv=34,So=class extends X{constructor(){super(...arguments);this.outcome="yes"}render(){let e=y.books.get(this.market.id);if(!e)return Zo(kn);let{bids:s,asks:n}=e.levels(this.outcome),o=[...Array(kn).keys()].filter(S=>s[S]||n[S]);if(!o.length)return d`<p class="empty">No offers yet. Set a price.</p>`;let l=[...s.slice(0,kn),...n.slice(0,kn)],c=Ga(l.map(([S])=>S)),p=za(l.map(([,S])=>S)),m=([S,H],Y)=>{let R=(F,O)=>F.slice(0,O).reduce((ee,[,V])=>ee+V,0);return`${cv*R(S,Y+1)/Math.max(R(S,kn),R(H,kn))}%`},[v,g]=this.outcome==="yes"?["yes","no"]:["no","yes"],w=S=>`--tint0: var(--${v}-tint); --depth0: ${m([s,n],S)}; --tint1: var(--${g}-tint); --depth1: ${m([n,s],S)}`,E=S=>S&&Nt(S[0],c),M=S=>S&&p(S[1]);return d`<table class="book">
      <thead>
        <tr>
          <th>Shares</th>
          <th>Buyers pay</th>
          <th>Sellers ask</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${o.map(S=>d`<tr .style=${w(S)}>
              <td>${M(s[S])}</td>
              <td class=${v}>${E(s[S])}</td>
              <td class=${g}>${E(n[S])}</td>
              <td>${M(n[S])}</td>
            </tr>`)}
      </tbody>
    </table>`}};T([_e({attribute:!1})],So.prototype,"market",2),T([_e({attribute:!1})],So.prototype,"outcome",2),So=T([Z("order-book")],So);var _i=class extends X{render(){let r=y.trades.get(this.market.id);if(!r)return Zo(kn);if(!r.length)return d`<p class="empty">No trades yet</p>`;let e=r.slice(0,kn),s=Ga(e.map(({price:o})=>o)),n=za(e.map(({shares:o})=>o));return d`<table>
      <thead>
        <tr>
          <th>Time</th>
          <th>${he(this.market,"yes")}</th>
          <th>${he(this.market,"no")}</th>
          <th>Shares</th>
        </tr>
      </thead>
      <tbody class="live">
        ${e.map(({time:o,price:l,shares:c})=>d`<tr>
              <td>${Ys(o)}</td>
              <td>${Nt(l,s)}</td>
              <td>${Nt(1-Number(l),s)}</td>
              <td>${n(c)}</td>
            </tr>`)}
      </tbody>
    </table>`}};T([_e({attribute:!1})],_i.prototype,"market",2),_i=T([Z("recent-trades")],_i);var Nh={invitation:"invitation",ref:"referrer"};for(let[t,r]of Object.entries(Nh)){let e=new URLSearchParams(location.search).get(t);e&&(Ye[r]=e)}function Oh(){if(!y.session)return;let t=new URL(location.href);for(let[r,e]of Object.entries(Nh)){let s=!y.session.account&&Ye[e]||null;s!==t.searchParams.get(r)&&(s?t.searchParams.set(r,s):t.searchParams.delete(r))}t.href!==location.href&&history.replaceState(history.state,"",t)}var uv=({target:t})=>t.dispatchEvent(new Event("connect",{bubbles:!0})),dv=()=>{qs().then(({openDialog:t})=>t("",!0),()=>{})},Ph=()=>d`<span class="visitor"
    ><button class="plain link" @click=${dv}>Log in</button><button class="main" @click=${uv}>Join</button></span
  >`;function Ch(){return Oh(),""}var Lh=()=>me&&qn("name",()=>import("./name-form-MHZQMF5P.js"),()=>d`<name-form></name-form>`),ru={account:()=>y.session&&y.status?qn("account",()=>import("./account-page-QXN5MALH.js"),()=>d`<account-page></account-page>`):"",login:()=>me&&y.status?qn("login",()=>import("./login-page-CEUK6QV2.js"),()=>d`<login-page></login-page>`):ru.account(),members:()=>Xd()?qn("members",()=>import("./members-page-IUIDKZT3.js"),()=>d`<members-page .isFounder=${Zd()==="founder"}></members-page>`):d`<h1>Members</h1>
          <p>Only moderators see this page.</p>`};var pv=6e4,fv=2e3,hv=7,mv=10,Dh;function Ri(){return!Ye.referrer||!y.session?.account?Promise.resolve():Dh??=ln("/v1/rewards/referrer",{code:Ye.referrer}).then(()=>{delete Ye.referrer},t=>{t instanceof Us&&t.status==="rejected"?delete Ye.referrer:setTimeout(()=>Dh=void 0,fv)})}var Ih=t=>`${t/100}%`,Ei,ir,ia,Wh,la,xi=class extends X{constructor(){super(...arguments);x(this,ia);this.isCopied=!1;x(this,Ei);x(this,ir,new mt(async()=>(await Ri(),Promise.all([De("/v1/rewards"),De("/v1/rewards/me")]))));x(this,la,async()=>{let e=this.querySelector("input");try{await navigator.clipboard.writeText(e.value),this.isCopied=!0}catch{e.select()}})}connectedCallback(){super.connectedCallback(),h(this,ir).start(),C(this,Ei,setInterval(()=>document.hidden||h(this,ir).start(),pv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(h(this,Ei))}render(){if(!h(this,ir).value)return Ts;let[{pools:e,referrals:s},n]=h(this,ir).value;if(!e.length&&!s&&!Number(n.earned))return Ts;let o=n.days.filter(c=>!c.is_final).reduce((c,p)=>c+Number(p.liquidity)+Number(p.referral)+Number(p.refund),0),l=(c,p)=>d`<div>
        <dt>${c}</dt>
        <dd>${Be(p)}</dd>
      </div>`;return d`<section class="rewards" aria-labelledby="rewards-title">
      <h2 id="rewards-title">Rewards</h2>
      <dl class="totals">
        ${l("Today so far",o)} ${l("To be paid",Math.max(0,Number(n.earned)-Number(n.paid)))}
        ${l("Paid to you",n.paid)}
      </dl>
      <small>Rewards are added to your cash after midnight UTC, once they reach ${Q(1)}.</small>
      ${n.days.length?gv(n):""} ${s&&n.referral_link?k(this,ia,Wh).call(this,s,n):""}
      ${e.length?bv(e):""}
    </section>`}};Ei=new WeakMap,ir=new WeakMap,ia=new WeakSet,Wh=function(e,s){let n=`${Ih(e.refund_bps)} back for ${e.refund_days} days`;return d`<h3>Invite friends</h3>
      <p>
        You get ${Ih(e.share_bps)} of a friend’s fees for ${e.share_days}
        days${e.refund_bps?`, and they get ${n}`:""}. Trades among you and your friends do not count.
      </p>
      <div class="referral-link">
        <input type="text" readonly aria-label="Your referral link" .value=${s.referral_link} />
        <button @click=${h(this,la)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </div>
      <small
        >Friends who have joined: ${cd(s.friends)}.${s.is_referred?" A friend has invited you.":""}</small
      >`},la=new WeakMap,T([D()],xi.prototype,"isCopied",2),xi=T([Z("rewards-panel")],xi);function gv({days:t}){return d`<table class="wide">
    <thead>
      <tr>
        <th>Day (UTC)</th>
        <th>Orders</th>
        <th>Friends</th>
        <th>Fees back</th>
      </tr>
    </thead>
    <tbody>
      ${t.slice(0,hv).map(r=>d`<tr>
            <td>${r.day}${r.is_final?"":d`<small>so far</small>`}</td>
            ${[r.liquidity,r.referral,r.refund].map(e=>d`<td>${Number(e)?Be(e):"\u2013"}</td>`)}
          </tr>`)}
    </tbody>
  </table>`}function bv(t){let r=t.toSorted((e,s)=>Number(s.daily)-Number(e.daily)).slice(0,mv);return y.learn(r.map(({market:e})=>e)).catch(()=>{}),d`<h3>Markets that pay for open orders</h3>
    <table class="wide">
      <thead>
        <tr>
          <th>Market</th>
          <th>Shared each day</th>
        </tr>
      </thead>
      <tbody>
        ${r.map(e=>d`<tr>
              <td>
                ${$n(y.markets.get(e.market))}
                <small>${Me(e.min_shares)} shares or more, within ${Nt(e.max_spread)} of the middle</small>
              </td>
              <td>${Be(e.daily)}</td>
            </tr>`)}
      </tbody>
    </table>`}var yv=2e3,vv=1e5,wv=6e5,iu={title:"? We don\u2019t know yet",text:"The connection broke before the answer came. Your order may have gone through. We keep asking until we know.",next:"Keep asking in the background"},$v={title:"\u2715 Order not found",text:"The connection broke when you sent it, and it was not sent again. Your portfolio shows all that you hold."},lu=(t,r="Try again")=>({title:"\u2715 Not placed",text:`${Pt(t)} Nothing was traded and no money moved.`,next:r}),ou=new Set,ar=Xo(Qa.sentOrders).map(t=>({...t,state:"unknown",report:iu,isInTicket:!1}));ar.forEach(Yh);function Vh(){Qa.sentOrders=JSON.stringify(ar.filter(({state:t})=>t!=="done")),Ut()}function lr(t,r,e){t.state!=="done"&&Object.assign(t,{state:r,report:e}),Vh()}function aa(t){ar=ar.filter(r=>r!==t),Vh()}function au(t,r,e=""){let s={firstSentAt:Le(),lastSentAt:Le()},n=y.session?.account??0,o={order:t,market:r,account:n,key:Vr(),...s,state:"sending",isInTicket:!0};return ar.push(o),e?lr(o,"done",lu(e)):Hh(o,!0),o}var cu=t=>t.state==="unknown"&&t.account===y.session?.account&&Le()-t.firstSentAt<vv,uu=t=>t.state==="unknown"&&t.account!==y.session?.account?{...iu,text:"Your order may have gone through. Log in again to see what became of it."}:t.report;function Uh(t){cu(t)?Hh(t,!1):Ut()}async function Hh(t,r){let e=xe();t.lastSentAt=Le(),lr(t,"sending");try{await Ri();let s=await ct("/v1/orders",t.order,t.key,e);lr(t,"done",tc(t.order,s,t.market))}catch(s){if(r&&s instanceof Us&&s.status!=="unknown")return lr(t,"done",lu(je(s),s.status==="refused"?void 0:"Change the order"));lr(t,"unknown",iu),Yh(t)}}async function Yh(t){if(ou.has(t))return;ou.add(t);let r=`/v1/placed-order?idempotency_key=${t.key}&from=${Math.floor(t.firstSentAt)}`,e=()=>t.state==="unknown"&&t.account===y.session?.account;for(let s=0;t.state!=="done"&&ar.includes(t);){if(await od(yv),!e())continue;let{lastSentAt:n}=t,o=Le()-n;try{lr(t,"done",tc(t.order,await De(r),t.market))}catch(l){if(s=l instanceof Us&&l.code==="not_found"?s+1:0,s<2||o<il)continue;await y.checkLogin(),e()&&t.lastSentAt===n&&lr(t,"done",o>wv?$v:lu("The connection broke."))}}ou.delete(t)}var Fh=()=>ar.filter(({isInTicket:t,account:r})=>!t&&(r===y.session?.account||y.hasLostLogin)).map(t=>{let[{order:r,market:e},s]=[t,uu(t)],n=he(e,r.outcome),o=r.spend?`${n} for ${Q(r.spend)}`:`${Me(r.shares)} ${n}`;return d`<div class="panel">
        <p>
          <b>${s?.title??"Sending\u2026"}</b> ${s?.text}
          <small>Your order of ${xs(t.firstSentAt)}: ${r.side} ${o}</small>
          <a href="/events/${e.event}?market=${e.id}">${dn(e)}</a>
        </p>
        ${s?d`<button class="close" aria-label="Dismiss" @click=${()=>aa(t)}>✕</button>`:""}
      </div>`});var kv=1e3,Sv=3e4,To=["approval_missing","approval_ended"],du=["agent_spend_exceeded","agent_order_too_large","agent_market_not_allowed"],cr=t=>[...To,...du,Kn].includes(t?.code??""),Ai=t=>JSON.stringify([t,y.session?.account??null]),Kh=()=>cs()?.expires_at,ca=class{constructor(r,e){this.isUsed=!1;this.trouble="";this.#e={order:"",state:"",time:0,waits:!1};this.#s=r,this.#r=e}#t;#e;#n;#s;#r;get last(){return this.#t?.value}stop(){clearTimeout(this.#n)}afterApproval(){cr(this.last)&&(this.#t=void 0),this.#e.order="",this.#s()}ask(r){let e=ti(r);if(typeof e=="string"||this.#e.waits||!y.books.has(r.market.id))return;let s={order:Ai(e),approval:Kh(),price:e.price},n=JSON.stringify(s),o=`${y.books.get(r.market.id)?.version} ${y.balances?.cash} ${r.market.state}`;if(n===this.#e.order&&o===this.#e.state)return;let c=!this.isUsed&&!y.session?.address&&this.of(e)?Sv:n===this.#e.order?kv:0,p=c&&this.#e.time+c-xe();if(p>0){clearTimeout(this.#n),this.#n=setTimeout(this.#s,p);return}this.#e={order:n,state:o,time:xe(),waits:!0},ct("/v1/orders/preview",e).then(m=>{this.#t={...s,value:m},this.trouble=""}).catch(m=>{this.trouble=je(m),this.isUsed&&this.#t?.price!==e.price&&(this.#t=void 0),m.status!=="rejected"&&(this.#e.state="")}).finally(()=>{this.#e.waits=!1,this.#s()})}of(r){let e=this.#t;if(!e||cr(e.value)&&e.approval!==Kh())return;let s=this.#r()?e.price:r.price;return e.order===Ai({...r,price:s})?e.value:void 0}asShown(r){let{price:e}=this.of(r)?this.#t:r;return Number(e)<Number(r.price)===(r.side==="buy")?{...r,price:e}:r}};function qh({market:t,outcome:r,preview:e},s){return y.hasLostLogin?"Log in to trade":e?.code===Kn?"Read the terms to trade":cr(e)?To.includes(e.code)?"Set a limit to trade":"Raise your limit":jr()||zn()?`Buy ${he(t,r)} with play money`:y.session?.address?y.session.account?s:"Deposit cash to trade":"Connect a wallet to trade"}function jh({market:t,outcome:r,side:e,kind:s,held:n,order:o,preview:l,trouble:c}){let{state:p}=t;return y.stream.state!=="live"?"Waiting for live prices":He(t)?"Trading is over":p==="halted"?"Trading is paused":p==="created"||p==="uncrossing"?"Trading has not begun":typeof o=="string"?o==="Set a price"&&s==="market"?`Nobody ${e==="buy"?"sells":"buys"} now`:o:!y.session||!y.status?"One moment\u2026":y.hasLostLogin?"":!y.session.account&&e==="sell"?"You hold no shares":e==="sell"&&Number(o.shares)>n?`You hold ${Me(n)} ${he(t,r)}`:l?y.session.account?l.code==="insufficient_funds"?"Not enough cash":cr(l)?"":Sd(l.code)?"You can only sell":l.code!=="ok"?"Not possible now":Number(l.filled)||Number(l.rests)?"":"Nothing at this price":"":c?"Waiting for the exchange":"One moment\u2026"}function Bh({market:t,kind:r,price:e,order:s,preview:n,trouble:o,sending:l}){if(y.stream.state!=="live")return"The connection broke. Your open orders stay as they are.";if(y.hasLostLogin)return Ba.login_required;if(l.startsWith("Waiting"))return"Orders wait briefly here, so that speed gives nobody an advantage.";if(typeof s=="string")return s==="Set a price"&&r==="market"?"Choose Limit, and set a price that others can accept.":"";if(!n)return o;if(zn()&&["ok","insufficient_funds","account_missing"].includes(n.code))return Tv();if(n.code==="insufficient_funds"&&y.session?.address)return me?"Buy less, or sell some shares.":d`<a href="/portfolio">Deposit</a> first, or buy less.`;if(n.code===Kn)return"Accept the exchange\u2019s terms before you buy.";if(To.includes(n.code))return"Your wallet signs once. After that, orders need no signature.";if(du.includes(n.code))return"This order and your open ones are above your trading limit.";if(n.code!=="ok")return Ba[n.code]??Pt(n.message);if(jr())return`You get a test wallet with ${Q(1e3)} of play money, and this order is placed.`;if(t.state==="auction")return"Orders are collected now, and fill together when trading begins.";let[c,p]=[Number(n.filled),Number(n.rests)],m=Gd(s,n);if(c&&t.taker_delay_ms){let w=p?" The rest waits in the book.":m?" The rest is dropped.":"";return`Fills after ${si(t)} if still on offer. You cannot cancel meanwhile.${w}`}if(p)return`${c?`${Me(c)} fill now. The rest waits`:"Waits"} in the book until it fills. You can cancel it at any time.`;if(m)return`Only this much fills at ${e} or better. The rest is dropped.`;let[v,g]=[n.fills[0]?.price,n.fills.at(-1)?.price];return v&&g&&v!==g?`Fills now, at prices from ${Nt(v)} to ${Nt(g)}.`:c?"Fills now, from the best price on.":""}function Tv(){return d`You join with free ${me}, and this order is placed.
    <button type="button" class="plain link" @click=${({target:r})=>r.dispatchEvent(new Event("connect",{bubbles:!0}))}>I have an account</button>`}var _v=6e4,Js,Mi,ss,G,_o,Ni,Sn,xo,pu,fu,ua,zh,Gh,Jh,Qh,Zh,Xh,hu,em,mu,xt=class extends X{constructor(){super(...arguments);x(this,G);this.outcome="yes";this.side="buy";this.kind="market";this.unit="money";this.amount="100";this.price="";this.isJoining=!1;this.isSheet=!1;x(this,Js,!1);x(this,Mi,"");x(this,ss,new ca(()=>this.requestUpdate(),()=>this.kind==="market"&&!h(this,Js)));x(this,Ni,()=>{h(this,ss).isUsed=!0,zn()&&qs().catch(()=>{}),this.requestUpdate()})}open(e="buy"){h(this,Ni).call(this),k(this,G,fu).call(this,e);let s=this.querySelector("form");getComputedStyle(s).display==="none"?s.showPopover():s.querySelector("#amount")?.focus()}connectedCallback(){super.connectedCallback();for(let e of["focusin","pointerdown"])this.addEventListener(e,h(this,Ni));C(this,Mi,location.pathname)}disconnectedCallback(){super.disconnectedCallback(),h(this,ss).stop(),k(this,G,mu).call(this,!1),k(this,G,_o).call(this,location.pathname!==h(this,Mi))}get answer(){return this.sent?uu(this.sent):this.failure}get sending(){return this.isJoining?"Getting play money\u2026":this.sent?.state!=="sending"?"":(this.sent.order.time_in_force!=="gtc"||Number(h(this,ss).last?.filled))&&this.market.taker_delay_ms?`Waiting ${si(this.market)}\u2026`:"Sending\u2026"}willUpdate(e){let s=e.get("market");(s&&s.id!==this.market.id||e.has("outcome"))&&(s?.series&&s.event!==this.market.event||k(this,G,_o).call(this),C(this,Js,!1),this.side==="sell"&&(this.amount=h(this,G,pu))),h(this,Js)||(this.price=Bd(h(this,G,Sn)))}updated(){this.answer||h(this,ss).ask(h(this,G,Sn))}render(){let{market:e,outcome:s,side:n}=this,o=he(e,s),l=ti(h(this,G,Sn)),c=typeof l=="string"?void 0:h(this,ss).of(l),p=typeof l=="string"||!c?void 0:zd(e,l,c),{trouble:m}=h(this,ss),v={...h(this,G,Sn),order:l,preview:c,trouble:m,held:h(this,G,xo),sending:this.sending},g=jh(v),w=E=>{E.preventDefault(),!(typeof l=="string"||this.sending||this.answer)&&(!y.hasLostLogin&&(jr()||zn())?k(this,G,Xh).call(this,h(this,ss).asShown(l)):y.session?.address?y.session.account?cr(c)?k(this,G,Qh).call(this,c):k(this,G,hu).call(this,au(h(this,ss).asShown(l),e)):Gr("/portfolio"):this.dispatchEvent(new Event("connect",{bubbles:!0})))};return d`<form
      class="ticket ${s}"
      id="ticket"
      popover
      aria-label="Order"
      ?data-answer=${!!this.answer}
      @submit=${w}
      @toggle=${({newState:E})=>k(this,G,em).call(this,E==="open")}
    >
      <div class="bar">
        <div class="name">
          <small
            >${[e.taker_delay_ms&&`${si(e)} delay`,cl(e)].filter(Boolean).join(" \xB7 ")}</small
          >
          <h2 aria-level=${this.isSheet?1:Ts}>${e.name}</h2>
        </div>
        <button type="button" class="close" popovertarget="ticket" popovertargetaction="hide" aria-label="Close">
          ✕
        </button>
      </div>
      ${e.series?to(e,e):""}
      <div class="bar">
        ${bt("side","Buy or sell",{buy:"Buy",sell:"Sell"},n,E=>k(this,G,fu).call(this,E))}
        ${bt("kind","Kind of order",{market:"Market",limit:"Limit"},this.kind,E=>{this.kind=E,k(this,G,ua).call(this)})}
      </div>
      <fieldset class="sides">
        <legend class="hidden">Your answer</legend>
        ${["yes","no"].map(E=>d`<label class=${E}
              ><input
                type="radio"
                name="outcome"
                .checked=${E===s}
                @change=${()=>this.dispatchEvent(new CustomEvent("outcome",{detail:E}))}
              /><span>${he(e,E)}</span><b class="live">${Yn(e,E,n)}</b></label
            >`)}
      </fieldset>
      ${k(this,G,Gh).call(this,o)} ${k(this,G,Jh).call(this)}
      <div class="end">
        <div class="last" ?inert=${!!this.answer}>
          <dl class="preview">${Jd(n,o,p,y.position(e.id)?.average_price)}</dl>
          <p class="note" role="status">${Bh(v)}</p>
          <button class="send" ?disabled=${!!g||!!this.sending}>
            ${this.sending||g||qh(v,`${n==="buy"?"Buy":"Sell"} ${o} for ${Q(p?.total??0)}`)}
          </button>
        </div>
        <div class="answer" role="alert">${this.answer&&k(this,G,zh).call(this,this.answer)}</div>
      </div>
    </form>`}};Js=new WeakMap,Mi=new WeakMap,ss=new WeakMap,G=new WeakSet,_o=function(e=!0){let{sent:s}=this;this.sent=this.failure=void 0,s&&(s.isInTicket=!1,e&&s.state==="done"?aa(s):Ut())},Ni=new WeakMap,Sn=function(){return{market:this.market,outcome:this.outcome,side:this.side,kind:this.kind,unit:this.unit,amount:this.amount,price:this.price}},xo=function(){let e=y.position(this.market.id);return e?Number(e[this.outcome])-Number(e[`${this.outcome}_locked`]):0},pu=function(){return h(this,G,xo)?Hs(h(this,G,xo)):""},fu=function(e){e!==this.side&&(this.unit=e==="buy"?"money":"shares",this.amount=e==="buy"?"100":h(this,G,pu)),this.side=e,k(this,G,ua).call(this)},ua=function(){k(this,G,_o).call(this),C(this,Js,!1),this.requestUpdate()},zh=function({title:e,text:s,next:n="New order"}){let{sent:o}=this,l=o?.market.id!==this.market.id&&o?.market.series,[c,p]=o&&cu(o)?["Send again (it counts once)",()=>Uh(o)]:s===Cd?["Load the page again",()=>location.reload()]:[n,()=>k(this,G,ua).call(this)];return d`<h3 aria-level=${this.isSheet?2:Ts}>${e}</h3>
      <p>${s} ${l?`This order was for the period until ${xs(l.ends_at)}.`:""}</p>
      ${/^[✓◐]/.test(e)?Lh():""}
      <button type="button" class="main" @click=${p}>${c}</button>`},Gh=function(e){let s=this.side==="buy",n=y.balances?.cash,o=c=>{this.amount=c,this.kind==="limit"&&C(this,Js,!0)},l=()=>{this.unit=s?"money":"shares",o(Hs(s?Math.floor(Number(n??0)*100)/100:h(this,G,xo)))};return d`<div>
      <div class="bar">
        <label for="amount"><b>Amount</b></label
        ><small>${s?n&&`Cash ${Q(n)}`:`You hold ${Me(h(this,G,xo))} ${e}`}</small>
      </div>
      <div class="amount">
        <input
          type="text"
          id="amount"
          inputmode="decimal"
          autocomplete="off"
          .value=${this.amount}
          @input=${({target:c})=>o(c.value)}
        />
        ${s?bt("unit","Amount in",{money:me||"$",shares:"Shares"},this.unit,c=>this.unit=c):d`<span class="unit">Shares</span>`}
      </div>
      <div class="quick">
        ${["10","50","100"].map(c=>d`<button type="button" @click=${()=>o(c)}>${c}</button>`)}<button
          type="button"
          @click=${l}
        >
          Max
        </button>
      </div>
    </div>`},Jh=function(){let e=s=>{this.price=s,C(this,Js,!0)};return d`<div class="price">
      <label for="price"
        ><b>${this.kind==="market"?"Worst price":"Limit price"}</b><br /><small
          >${this.side==="buy"?"pay this or less":"get this or more"}</small
        ></label
      >
      <button type="button" aria-label="Lower price" @click=${()=>e(ec(h(this,G,Sn),-1))}>−</button>
      <input
        type="text"
        id="price"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.price}
        @input=${({target:s})=>e(s.value)}
      />
      <button type="button" aria-label="Higher price" @click=${()=>e(ec(h(this,G,Sn),1))}>+</button>
    </div>`},Qh=async function({code:e}){try{await ut(),e===Kn?await Td():To.includes(e)?cs()||await Xr():await ai()}catch(s){this.failure={title:"\u2715 Not approved",text:Pt(je(s)),next:"Try again"}}h(this,ss).afterApproval()},Zh=async function(){let e=this.isSheet,s=await(await qs()).joinAtOnce();return e&&this.isConnected&&this.querySelector("form")?.togglePopover(!0),s},Xh=async function(e){let[s,n,o]=[this.market,xe(),!zn()];this.isJoining=!0;try{if(o)await cc(jr());else if(!await k(this,G,Zh).call(this))return;let l=this.market.event!==s.event&&"The period ended while you joined.",c=(!this.isConnected||this.market.id!==s.id)&&"You left the order while you joined.",p=xe()-n>_v&&"You have joined, but prices may have moved meanwhile.",m=o&&ti(h(this,G,Sn)),v=typeof m=="object"&&Ai({...m,price:e.price})===Ai(e);k(this,G,hu).call(this,au(v?m:e,s,l||c||p||""))}catch(l){this.failure={title:"\u2715 Not placed",text:Ht(l),next:"Try again"}}finally{this.isJoining=!1}},hu=function(e){this.sent=e,this.querySelector("form")?.getClientRects().length||k(this,G,_o).call(this,!1)},em=function(e){k(this,G,mu).call(this,e),!(e||!this.sent)&&(this.sent.state==="done"?aa(this.sent):k(this,G,_o).call(this))},mu=function(e){this.isSheet=e,document.querySelectorAll(".top, .split > div, .buy").forEach(s=>s.toggleAttribute("inert",e))},T([_e({attribute:!1})],xt.prototype,"market",2),T([_e({attribute:!1})],xt.prototype,"outcome",2),T([D()],xt.prototype,"side",2),T([D()],xt.prototype,"kind",2),T([D()],xt.prototype,"unit",2),T([D()],xt.prototype,"amount",2),T([D()],xt.prototype,"price",2),T([D()],xt.prototype,"isJoining",2),T([D()],xt.prototype,"sent",2),T([D()],xt.prototype,"failure",2),T([D()],xt.prototype,"isSheet",2),xt=T([Z("order-ticket")],xt);var xv=4e3,da,ur=class extends X{constructor(){super(...arguments);this.path="";this.name="";this.outcome="";x(this,da,async()=>{let e=location.origin+this.path;try{return await navigator.share({title:this.name,url:e})}catch(s){if(s instanceof DOMException&&s.name==="AbortError")return}try{await navigator.clipboard.writeText(e),this.outcome="copied",setTimeout(()=>this.outcome="",xv)}catch{this.outcome="shown",await this.updateComplete,this.querySelector("input")?.select()}})}render(){return d`<button type="button" @click=${h(this,da)}>Share</button>
      <small aria-live="polite">${this.outcome==="copied"?"Link copied":""}</small>
      ${this.outcome==="shown"?d`<input type="text" readonly aria-label="Link to copy" .value=${location.origin+this.path} />`:""}`}};da=new WeakMap,T([_e({attribute:!1})],ur.prototype,"path",2),T([_e({attribute:!1})],ur.prototype,"name",2),T([D()],ur.prototype,"outcome",2),ur=T([Z("share-button")],ur);var tm={title:"title",description:"description",rules:"rules",source:"source",source_url:"address of the source"};function sm(t,r){let e=[...t.text_changes,...r.text_changes],s=new Set(e.map(({field:n})=>tm[n]));return r.rules_changed&&s.add("rules"),s.size?d`<details class="changes">
    <summary>Changed since trading began: ${[...s].join(", ")}</summary>
    ${e.map(({field:n,before:o,changed_at:l})=>d`<small>The ${tm[n]} at first, last changed ${_s(l)}:</small>
          <p class="text">${o||"None."}</p>`)}
    ${e.length?"":d`<p>These rules differ from those that were recorded before the market opened.</p>`}
  </details>`:""}function nm(t,r){let s=[...t.text_changes,...r.text_changes].filter(({field:o})=>o==="rules").map(({before:o})=>o),n=[...new Set([t.rules,r.rules])].filter(o=>o&&!s.includes(o));return(t.markets.length>1?n.join(`

`):n.at(-1))||r.rules||t.rules}var Qs,Zs,Tn,Oi,Pi,qt,Ci,Ne,rm,gu,om,im,dr,lm,pa,am,Eo=class extends X{constructor(){super(...arguments);x(this,Ne);this.slug="";this.follows=!1;x(this,Qs,0);x(this,Zs,"yes");x(this,Tn);x(this,Oi);x(this,Pi,!1);x(this,qt,new mt(()=>k(this,Ne,im).call(this)));x(this,Ci,()=>{C(this,Pi,!0),h(this,qt).start()})}connectedCallback(){super.connectedCallback(),C(this,Oi,setInterval(()=>k(this,Ne,om).call(this),kd))}disconnectedCallback(){var e;super.disconnectedCallback(),clearInterval(h(this,Oi)),(e=h(this,Tn))==null||e.call(this),C(this,Tn,void 0)}willUpdate(e){if(!e.has("slug"))return k(this,Ne,rm).call(this);h(this,qt).value=void 0,C(this,Zs,Ge("side")==="no"?"no":"yes"),h(this,qt).start()}render(){return h(this,qt).show(e=>k(this,Ne,lm).call(this,e))}updated(){let e=this.querySelector("order-ticket");if(!e||!Ge("side"))return;let s=Ge("deal")==="sell"?"sell":"buy";history.replaceState(null,"",location.pathname),e.updateComplete.then(()=>e.open(s))}};Qs=new WeakMap,Zs=new WeakMap,Tn=new WeakMap,Oi=new WeakMap,Pi=new WeakMap,qt=new WeakMap,Ci=new WeakMap,Ne=new WeakSet,rm=function(){let e=h(this,qt).value,s=e&&this.follows&&di(this.slug)?.current;if(!s||(h(this,qt).value=s,s.id===e.id))return;let n=s.markets[e.markets.findIndex(({id:o})=>o===h(this,Qs))]??s.markets[0];n&&k(this,Ne,dr).call(this,n.id)},gu=async function(){let e=h(this,Pi)||y.session?.scopes.includes("operator");if(this.follows)return(await fc(this.slug,e?0:1)).current;let s=`/v1/events/${encodeURIComponent(this.slug)}`,n=await St(s,e?0:2),o=Number(Ge("market"));return o&&!n.markets.some(({id:l})=>l===o)?St(s,0):n},om=async function(){let e=h(this,qt).value;if(this.follows||!e?.markets.some(n=>vd(n,y.fresh(n))))return;let s=await k(this,Ne,gu).call(this).catch(()=>e);h(this,qt).value===e&&(h(this,qt).value=s),this.requestUpdate()},im=async function(){let e=await k(this,Ne,gu).call(this),s=h(this,qt).value?h(this,Qs):Number(Ge("market")),n=e.markets.find(({id:o})=>o===s)??pl(e.markets)[0];return n&&this.isConnected&&k(this,Ne,dr).call(this,n.id),e},dr=function(e,s=h(this,Zs)){var n;C(this,Zs,s),(e!==h(this,Qs)||!h(this,Tn))&&((n=h(this,Tn))==null||n.call(this),C(this,Tn,y.follow(e)),C(this,Qs,e)),this.requestUpdate()},lm=function(e){Zt(Fr(e));let s=Dl(e.markets.map(S=>y.fresh(S))),n=s.find(({id:S})=>S===h(this,Qs));if(!n)return d`<h1>${e.name}</h1>
        <p class="empty">This event has no answers yet.</p>`;let[o,l]=[he(n,"yes"),he(n,"no")],c=s.length>1,p=[md(e),ul(e,s,_s),gd(s)],m=y.session?.scopes.includes("operator"),v=n.sides?.length?`A share of the winning team pays ${Q(1)}. In a draw, both pay ${Q(.5)}.`:"",g=(c?e:n).description||e.description||v,w=e.series?di(e.series.name):void 0,E=He(n)&&!(this.follows&&n.result===null),M=n.source||n.source_url?n:e;return d`<div class="split">
        <div>
          <section>
            <header class="heading">
              ${dl(e)}
              <div>
                <small
                  >${e.category?d`<a href="/?category=${encodeURIComponent(e.category)}">${e.category}</a> · `:""}
                  ${p.filter(Boolean).join(" \xB7 ")}</small
                >
                <h1>${Fr(e)}</h1>
              </div>
            </header>
            <p>
              <span
                >${g||(e.kind==="independent"?`${o} pays ${Q(1)} if ${n.up_or_down?"the price goes up":"it happens"}. Otherwise ${l} pays ${Q(1)}.`:`Exactly one answer wins. Its YES pays ${Q(1)}, and so does NO of every other answer.`)}</span
              >
              <a href="#rules">Full rules</a>
            </p>
            ${c&&n.description&&n.description!==g?d`<p class="text"><b>${n.name}:</b> ${n.description}</p>`:""}
            <share-button
              .name=${Fr(e)}
              .path=${this.follows?ni(this.slug):zr(e.slug)}
            ></share-button>
            ${sm(e,n)} ${sp(e,n,h(this,Ci))}
          </section>
          ${e.series?d`<section class="panel bar">
                  ${to(e,n)}
                  ${w&&w.current.id!==e.id?d`<a class="button main" href=${ni(w.name)}>Go to the present period</a>`:d`<p class="soft">${o} wins if the price ends above the price to beat, ${l} if below.</p>`}
                </section>`:""}
          <event-chart .markets=${s} .chosen=${n}></event-chart>
          ${c?d`<ul class="outcomes">
                  ${s.map(S=>k(this,Ne,am).call(this,S))}
                </ul>`:""}
          ${Ah(n,S=>k(this,Ne,pa).call(this,n.id,S,"sell"))}
          <open-orders .markets=${s}></open-orders>
          ${this.follows&&w?[Ev(w),Mp(w.past,n)]:""}
          ${Rh(n.evidence?n:Ll(s)??n)}
          <div class="pair">
            <section ?hidden=${E}>
              <div class="bar">
                <h2>Order book${c?` of ${n.name}`:""}</h2>
                ${bt("book","Show prices of",{yes:o,no:l},h(this,Zs),S=>k(this,Ne,dr).call(this,n.id,S))}
              </div>
              <order-book .market=${n} .outcome=${h(this,Zs)}></order-book>
            </section>
            <section>
              <div class="bar"><h2>Recent trades</h2></div>
              <recent-trades .market=${n}></recent-trades>
            </section>
          </div>
          ${Rv({...n,rules:nm(e,n),source:M.source,source_url:M.source_url},n)}
        </div>
        ${m?d`<catalogue-editor .about=${e} .market=${n} @saved=${h(this,Ci)}></catalogue-editor>`:E?Tp(n,s):d` <order-ticket
                  .market=${n}
                  .outcome=${h(this,Zs)}
                  @outcome=${({detail:S})=>k(this,Ne,dr).call(this,n.id,S)}
                ></order-ticket>`}
      </div>
      ${E||m?"":d`<div class="buy">
              ${c?d`<p>${n.name}</p>`:""}
              ${["yes","no"].map(S=>d` <button class="button ${S}" @click=${()=>k(this,Ne,pa).call(this,n.id,S,"buy")}>
                    Buy ${he(n,S)} <b class="live">${Yn(n,S)}</b>
                  </button>`)}
            </div>`}`},pa=function(e,s,n){k(this,Ne,dr).call(this,e,s),this.updateComplete.then(()=>this.querySelector("order-ticket")?.open(n))},am=function(e){let s=e.id===h(this,Qs);return d`<li class="event" ?data-chosen=${s}>
      <h2>
        <button class="plain" aria-pressed=${s} @click=${()=>k(this,Ne,dr).call(this,e.id)}>${e.name}</button>
      </h2>
      ${wd(e)}
      ${He(e)?"":["yes","no"].map(n=>d`<button
                  class="button ${n}"
                  aria-label=${`Buy ${n.toUpperCase()} of ${e.name}`}
                  @click=${()=>k(this,Ne,pa).call(this,e.id,n,"buy")}
                >
                  ${n.toUpperCase()} <b class="live">${Yn(e,n)}</b>
                </button>`)}
    </li>`},T([_e({attribute:!1})],Eo.prototype,"slug",2),T([_e({type:Boolean})],Eo.prototype,"follows",2),Eo=T([Z("event-page")],Eo);function Ev({past:t}){return y.learn(y.positions.map(({market:r})=>r)).catch(()=>{}),y.positions.flatMap(r=>{let e=t.find(({event:o})=>o===y.markets.get(r.market)?.event),s=["yes","no"].filter(o=>Number(r[o]));if(!e||!s.length)return[];let n=s.map(o=>`${Me(r[o])} ${he(y.markets.get(r.market),o)}`).join(" and ");return d`<p class="panel">
      <b>Your ${n}</b> of the period that ended at ${xs(e.ends_at)} wait for the answer.
    </p>`})}function Rv(t,r){let e=He(r)?"The market is closed.":"when the operator closes the market.";return d`<section id="rules">
    <h2>Rules</h2>
    ${t.rules?d`<p class="text">${t.rules}</p>`:""}
    <dl class="facts">
      ${t.source||t.source_url?d`<dt>Source</dt>
              <dd>${uc(t)}</dd>`:""}
      ${r.starts_at&&!r.series?d`<dt>Start</dt>
              <dd>${_s(r.starts_at)}.</dd>`:""}
      <dt>${He(r)?"Trading ended":"Trading ends"}</dt>
      <dd>${r.closes_at?`${_s(r.closes_at)}.`:e}</dd>
      <dt>Payout</dt>
      <dd>The answer is published after trading has ended. Then each right share pays ${Q(1)} into your cash.</dd>
    </dl>
  </section>`}var um=50,cm=5,Av=15e3,fa=t=>`${t} from ${y.session?.address}`,bu=()=>`payouts shown ${y.session?.address}`;function dm(t){Ye[bu()]=JSON.stringify([...Xo(Ye[bu()]),t].slice(-um))}async function Mv(t,r){let e=Ye[fa(t)],s=t==="refunds"?"/v1/play/refunds/me?":`/v1/activity?kind=redeem&limit=${e?um:1}&`,{data:n}=await De(`${s}from=${Number(e)||0}`);if(r!==y.session?.address)return[];let o=n.map(p=>({...p,kind:t})),l=t==="payouts"?Xo(Ye[bu()]):[],c=e?o.filter(({market:p})=>!l.includes(p)):[];return Ye[fa(t)]||="0",c.length||yu(o),c}async function Nv(t){let r=me?["payouts","refunds"]:["payouts"],e=await Promise.all(r.map(s=>Mv(s,t)));return t===y.session?.address?e.flat():[]}function yu(t){for(let{kind:r,time:e}of t)e>=(Number(Ye[fa(r)])||0)&&(Ye[fa(r)]=String(e+1))}var Ov=t=>t.toSorted((r,e)=>e.time-r.time).filter((r,e,s)=>s.findIndex(({market:n})=>n===r.market)===e),Di,pr,ha,Li=class extends X{constructor(){super(...arguments);this.results=[];x(this,Di,"");x(this,pr);this.readAgain=()=>{C(this,pr,void 0),this.requestUpdate()};x(this,ha,()=>{yu(this.results),this.results=[]})}firstUpdated(){$d(this.readAgain)}willUpdate(){let e=y.session?.account&&y.session.address||"";e!==h(this,Di)&&([Bo(this,Di)._,Bo(this,pr)._,this.results]=[e,void 0,[]]),!(!e||!y.status?.history||document.hidden||h(this,pr)===Jo())&&(C(this,pr,Jo()),Nv(e).then(s=>this.results=[...s,...this.results],()=>setTimeout(this.readAgain,Av)))}updated(){(this.querySelector("section")?.getBoundingClientRect().top??-1)>=0&&!document.hidden&&!document.querySelector(":popover-open, dialog[open]")&&yu(this.results)}render(){if(!this.results.length)return"";let e=Ov(this.results),s=e.slice(0,cm);return y.learn(s.map(({market:n})=>n)).catch(()=>{}),d`<section class="panel last-visit" aria-labelledby="last-visit">
      <div class="bar">
        <h2 id="last-visit">Since your last visit</h2>
        <button class="close" aria-label="Dismiss" @click=${h(this,ha)}>✕</button>
      </div>
      <ul>
        ${s.map(Pv)}
      </ul>
      ${e.length>cm?d`<a href="/portfolio">More results are in your history</a>`:""}
    </section>`}};Di=new WeakMap,pr=new WeakMap,ha=new WeakMap,T([D()],Li.prototype,"results",2),Li=T([Z("last-visit")],Li);function Pv({market:t,amount:r,kind:e}){let s=y.markets.get(t),n=e==="refunds"?"Cancelled":s?.result&&Rs(s),o=e==="refunds"?al(r):hl(r,s);return d`<li>
    ${s?d`<a href="/events/${s.event}?market=${s.id}">${dn(s)}</a>`:""}
    <p>${n?d`<b>${n}.</b>`:""} ${o}.</p>
  </li>`}var pm={profit:"Profit",volume:"Money traded"},Cv=100,Lv=1e4,vu="/v1/leaderboard/me",Ii,fr,Wi,hr,mr,Cs,_n,ns,fm,hm,mm,ma,Ro=class extends X{constructor(){super(...arguments);x(this,ns);this.sort="profit";this.trouble="";x(this,Ii,!1);x(this,fr);x(this,Wi);x(this,hr,[]);x(this,mr);x(this,Cs,new mt(async()=>{me&&C(this,hr,(await St("/v1/play",5)).seasons);let e=h(this,mr)??C(this,mr,h(this,hr).find(({ended_at:n})=>!n)?.id),s=`sort=${this.sort}&limit=${Cv}${e?`&season=${e}`:""}`;return St(`/v1/leaderboard?${s}`,h(this,Ii)?0:5)}));x(this,_n,new mt(()=>De(vu)))}connectedCallback(){super.connectedCallback(),h(this,Cs).start(),C(this,Wi,setInterval(()=>document.hidden||h(this,Cs).start(),Lv))}disconnectedCallback(){super.disconnectedCallback(),clearInterval(h(this,Wi))}willUpdate(){let e=y.session?.account;e!==h(this,fr)&&(C(this,fr,e),h(this,_n).value=void 0,e&&h(this,_n).start())}render(){return Zt("Leaderboard"),d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Leaderboard</h1>
            ${bt("sort","Rank by",pm,this.sort,e=>{this.sort=e,h(this,Cs).start()})}
          </div>
          ${h(this,hr).length?k(this,ns,fm).call(this):""}
          <p class="soft">
            Profit counts when shares are sold or paid out, after fees.
            ${me&&`Amounts are in ${me}.`}
          </p>
          ${h(this,Cs).show(({data:e})=>k(this,ns,hm).call(this,e))}
        </section>
      </div>
      <section class="panel money" aria-labelledby="appear">
        <h2 id="appear">Your place</h2>
        ${h(this,fr)?h(this,_n).show(({name:e})=>k(this,ns,mm).call(this,e),2):d`<p>Only traders who choose to appear are listed. <a href="/portfolio">${me?"Get your play money":"Make a first deposit"}</a> to join them.</p>`}
      </section>
    </div>`}};Ii=new WeakMap,fr=new WeakMap,Wi=new WeakMap,hr=new WeakMap,mr=new WeakMap,Cs=new WeakMap,_n=new WeakMap,ns=new WeakSet,fm=function(){return d`<select class="seasons" aria-label="Season" @change=${({target:s})=>{C(this,mr,Number(s.value)),h(this,Cs).value=void 0,h(this,Cs).start(),this.requestUpdate()}}>
      ${h(this,hr).map(({id:s,name:n,began_at:o,ended_at:l})=>d`<option value=${s} .selected=${s===h(this,mr)}>
            ${n}, ${l?`${cn(o)} to ${cn(l)}`:`since ${cn(o)}`}
          </option>`)}
      <option value="0" .selected=${!h(this,mr)}>All time</option>
    </select>`},hm=function(e){if(!e.length)return d`<p class="empty">Nobody has chosen to appear yet.</p>`;let s=y.session?.scopes.includes("operator");return d`<table class="wide leaders">
      <thead>
        <tr>
          <th>Rank</th>
          <th>Trader</th>
          <th>Profit</th>
          <th>${me?"Traded":pm.volume}</th>
        </tr>
      </thead>
      <tbody>
        ${e.map(({rank:n,name:o,profit:l,volume:c})=>{let{text:p,tone:m}=Mt(l,Be),v=()=>k(this,ns,ma).call(this,ct("/v1/operator/leaderboard/remove",{name:o}));return d`<tr>
            <td>${n}</td>
            <td>
              <b><bdi>${o}</bdi></b> ${o===h(this,_n).value?.name?d`<span class="soft">(you)</span>`:""}
              ${s?d`<button class="plain link" @click=${v}>Remove</button>`:""}
            </td>
            <td class=${m}>${p}</td>
            <td>${Be(c)}</td>
          </tr>`})}
      </tbody>
    </table>`},mm=function(e){let s=n=>{n.preventDefault(),k(this,ns,ma).call(this,ln(vu,{name:this.querySelector("#name").value}))};return d`<p>
        ${e?d`You appear as <b><bdi>${e}</bdi></b
                >.`:"You do not appear."}
        Others see a name, its profit and how much it has traded, but not your wallet. You can leave at any time.
      </p>
      <form @submit=${s}>
        <label for="name"><b>Public name</b></label>
        <input type="text" id="name" required maxlength="24" autocomplete="off" .value=${e??""} />
        <button class="main">${e?"Change the name":"Join the leaderboard"}</button>
        <p class="down" role="alert">${this.trouble}</p>
      </form>
      ${e?d`<button @click=${()=>k(this,ns,ma).call(this,an(vu))}>Leave the leaderboard</button>`:""}`},ma=async function(e){this.trouble="",await e.catch(s=>this.trouble=Pt(je(s))),C(this,Ii,!0),await Promise.all([h(this,Cs).start(),h(this,fr)&&h(this,_n).start()])},T([D()],Ro.prototype,"sort",2),T([D()],Ro.prototype,"trouble",2),Ro=T([Z("leaderboard-page")],Ro);var Dv=2e4,Iv=3e4,Wv=3,wu="";function $u(t=""){wu=t,Ut()}var ga=()=>y.leave().then(()=>$u(),t=>$u(je(t))),Vv=()=>wu&&d`<div class="panel">
    <p><b>You may still be logged in</b> ${wu}</p>
    <button class="close" aria-label="Dismiss" @click=${()=>$u()}>✕</button>
  </div>`;function Uv(){if(!y.hasLostLogin)return"";let t=()=>{y.hasLostLogin=!1,Ut()},r=({target:e})=>e.dispatchEvent(new Event("connect",{bubbles:!0}));return d`<div class="panel">
    <p>
      <b>Your login has ended</b>
      ${navigator.cookieEnabled&&Dd()?"Your cash and shares are safe.":"Allow cookies for this site to stay logged in."}
      <button class="plain link" @click=${r}>Continue</button>
    </p>
    <button class="close" aria-label="Dismiss" @click=${t}>✕</button>
  </div>`}var Ui,ku,Vi=class extends X{constructor(){super(...arguments);x(this,Ui);this.payouts=[]}connectedCallback(){super.connectedCallback(),y.listeners.add(e=>{if(e.kind!=="payout")return;if(y.status?.history&&(document.hidden||Le()-e.time>Iv))return document.querySelector("last-visit")?.readAgain();let s=e;dm(s.market),this.payouts=[...this.payouts,s].slice(-Wv),setTimeout(()=>k(this,Ui,ku).call(this,s),Dv)})}render(){return d`<div class="notices" role="status">
      ${Ld()}${Uv()}${Vv()}${Fh()}
      ${this.payouts.map(e=>{y.learn([e.market]).catch(()=>{});let s=y.markets.get(e.market);return d`<div class="panel">
          <p>
            <b>${hl(e.amount,s)}</b>
            ${s?d`<a href="/events/${s.event}?market=${s.id}">${dn(s)}</a>`:""}
          </p>
          <button class="close" aria-label="Dismiss" @click=${()=>k(this,Ui,ku).call(this,e)}>✕</button>
        </div>`})}
    </div>`}};Ui=new WeakSet,ku=function(e){this.payouts=this.payouts.filter(s=>s!==e)},T([D()],Vi.prototype,"payouts",2),Vi=T([Z("page-notices")],Vi);var gm=["Wallet connected","Confirm in your wallet","The network confirms","The exchange books it"],Hv=["below_relay_minimum","contract_wallet_unsupported","relay_budget_used","relay_limit_reached","relayer_unavailable"],Yv=3,Fv=2e3,Kv=15e3,qv=1e4,bm="The connection broke, and your withdrawal may have gone through. Check your cash before you try again.",Hi=0;async function jv(t,r,e,s){let n=xe(),{available:o}=await ut();if(o&&!cs()?.may_withdraw){if(!await Xr())return!1;n=xe()}await s();try{await(o?ct("/v1/withdrawals",{amount:e},Vr(),n):cp(t,r,e,n))}catch(l){throw l instanceof Us&&l.status==="unknown"?(Hi=xe()+il,new Error(bm,{cause:l})):l}return!0}var ba=()=>gt()===fn;function Bv(t){let{claimed_from:r,withdrawal_seconds:e}=y.status.vault,s=Math.round((e??600)/60)+2,n=s<3?"a minute":s<120?`${s} minutes`:`${Math.round(s/60)} hours`,o=`wallet ${Fs(y.session.address)}`;return r===null?`It can be paid to ${o} about ${n} later.`:t&&t<Number(r)?`Below ${Q(r)}, you come back after about ${n} and have it paid to ${o}.`:`It arrives in ${o} by itself, about ${n} later.`}var Ds,gr,Ao,Mo,Ct,No,Yi,Fi,Oo,gs,br,xn,Po,ue,ya,ym,Su,vm,Tu,wm,$m,_u,km,Sm,Tm,va,_m,xm,Em,Rm,Ls=class extends X{constructor(){super(...arguments);x(this,ue);this.tab="deposit";this.amount="200";this.step=0;this.works=!1;this.trouble="";this.done="";x(this,Ds);x(this,gr,!1);x(this,Ao,!1);x(this,Mo);x(this,Ct);x(this,No);x(this,Yi,0);x(this,Fi,0);x(this,Oo,"");x(this,gs);x(this,br,[]);x(this,xn,[]);x(this,Po);x(this,va,async e=>{e.preventDefault();let[s,n]=[gt(),Ot(this.amount)],{session:o,status:l}=y;if(!(!s||!n||!o?.address||!l?.vault)){this.trouble=this.done="",this.works=!0;try{if(this.tab==="withdraw"){let c=h(this,Ct);await jv(s,o.address,Hn(n),()=>k(this,ue,wm).call(this,c))&&(this.amount="",C(this,Mo,void 0),await k(this,ue,_u).call(this),this.done=`${Q(n-Number(h(this,Ct)?.fee??0))} will be paid out.`)}else await k(this,ue,$m).call(this,s,Hn(n))||(await kl(s,Hn(n),c=>this.step=c),await k(this,ue,Su).call(this),this.done=`${Q(n)} is in your cash.`)}catch(c){this.trouble=Ht(c),this.trouble===bm&&(this.amount="")}this.step=0,this.works=!1}})}connectedCallback(){super.connectedCallback(),k(this,ue,ya).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(h(this,Po))}render(){let{session:e,status:s}=y;if(!s||!e?.address)return d`<section class="panel money">
        <div class="bars"><span></span><span></span></div>
      </section>`;if(!s.vault)return d`<section class="panel money">
        <h2>Cash</h2>
        <p>This exchange has no deposits or withdrawals by wallet. Its operator books money in and out.</p>
      </section>`;let n={deposit:"Deposit",withdraw:"Withdraw",...s.vault.relays&&{send:"Send"}};return d`<section class="panel money" aria-label="Deposit and withdraw">
      ${Br("money","Direction",n,this.tab,o=>{this.tab=o,o==="withdraw"&&k(this,ue,Tu).call(this),this.trouble=this.done="",h(this,gs)?.forgetNews()})}
      ${s.vault.relays?d`<relay-progress></relay-progress>`:""}
      <div id="money-panel" role="tabpanel" aria-labelledby="money-${this.tab}">${k(this,ue,km).call(this)}</div>
      ${h(this,gr)?d`<small>Your wallet is on another network. This exchange uses ${Rd(s.vault.chain_id)}.</small>`:""}
      ${h(this,No)&&Xt()?.available===!1?d`<p>A contract wallet cannot withdraw on this page. It withdraws all its cash by calling <code>requestExit</code> on the vault, ${s.vault.address}. Never send USDC to that address: it would be lost.</p>`:""}
      ${h(this,Ao)?d`<small>The state of your withdrawals cannot be read at the moment.</small>`:""}
      ${k(this,ue,xm).call(this)} ${k(this,ue,Em).call(this)} ${k(this,ue,_m).call(this)}
    </section>`}};Ds=new WeakMap,gr=new WeakMap,Ao=new WeakMap,Mo=new WeakMap,Ct=new WeakMap,No=new WeakMap,Yi=new WeakMap,Fi=new WeakMap,Oo=new WeakMap,gs=new WeakMap,br=new WeakMap,xn=new WeakMap,Po=new WeakMap,ue=new WeakSet,ya=async function(){await Promise.all([k(this,ue,Su).call(this),k(this,ue,_u).call(this),k(this,ue,vm).call(this),k(this,ue,ym).call(this),(!h(this,Ct)||this.tab==="withdraw"&&xe()>=h(this,Fi))&&k(this,ue,Tu).call(this)]),clearTimeout(h(this,Po)),this.isConnected&&C(this,Po,setTimeout(()=>k(this,ue,ya).call(this),Fv))},ym=async function(){let e=y.status?.vault;h(this,gs)||!e||!(e.relays||ba())||(C(this,gs,await Sl(import("./relay-forms-X4KHLYOC.js")).catch(s=>{C(this,Oo,Ht(s))})),this.requestUpdate())},Su=async function(){let[e,s]=[gt(),y.session?.address];if(!(!e||ba()||!s||!y.status?.vault)){try{C(this,Ds,await Pd(e,s)),C(this,gr,h(this,Ds)===void 0)}catch{C(this,Ds,void 0),C(this,gr,!1)}h(this,gr)||(h(this,No)??C(this,No,await Tl(e,s).catch(()=>{}))),this.requestUpdate()}},vm=async function(){!y.session?.account||xe()<h(this,Yi)||(C(this,Yi,xe()+Kv),await ut().catch(()=>{}))},Tu=async function(){!y.session?.account||!y.status?.vault||(C(this,Fi,xe()+qv),C(this,Ct,await De("/v1/withdrawal-terms").catch(()=>h(this,Ct))),this.requestUpdate())},wm=async function(e){if(C(this,Ct,await De("/v1/withdrawal-terms")),Number(h(this,Ct).fee)>Number(e.fee))throw new Error(`The fee has just risen to ${ll(h(this,Ct).fee)}. Nothing was withdrawn.`)},$m=async function(e,s){if(!h(this,gs)||!y.status?.vault?.relays||h(this,No)||Bn(e))return!1;try{return await h(this,gs).pay(e,s),!0}catch(n){if(Hv.includes(String(wl(n))))return!1;throw n}},_u=async function(){if(!y.session?.account||!y.status?.vault)return;let e=`${y.session.account} ${y.balances?.cash}`;if(!h(this,br).length&&!h(this,Ao)&&!Hi&&e===h(this,Mo))return;let s=xe(),n=await De("/v1/withdrawals").catch(()=>{});C(this,br,n?.data??h(this,br)),this.tab==="withdraw"&&n?.paid[0]&&n.paid[0].id!==h(this,xn)[0]?.id&&(this.done=""),C(this,xn,n?.paid??h(this,xn)),n&&s>Hi&&(Hi=0),C(this,Ao,!n),C(this,Mo,e),this.requestUpdate()},km=function(){return this.tab==="send"||this.tab==="deposit"&&ba()?!h(this,gs)&&h(this,Oo)?d`<p role="alert">${h(this,Oo)}</p>`:h(this,gs)?this.tab==="send"?d`<wallet-transfer></wallet-transfer>`:d`<passkey-deposit></passkey-deposit>`:d`<div class="bars"><span></span><span></span></div>`:d`<form @submit=${h(this,va)}>
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${this.amount}
        ?disabled=${this.works}
        @input=${({target:e})=>this.amount=e.value}
      />
      ${this.tab==="deposit"?k(this,ue,Sm).call(this):k(this,ue,Tm).call(this)}
      <p class="note" role="status">${this.trouble||this.done}</p>
    </form>`},Sm=function(){let e=y.session.address,s=Ot(this.amount),n=s&&h(this,Ds)!==void 0&&s>h(this,Ds),o=gt()?n?"Your wallet holds less":s?`Deposit ${Q(s)}`:"Enter an amount":"Open the wallet first";return d` <small
        >Wallet ${Fs(e)}${h(this,Ds)===void 0?"":` holds ${Me(h(this,Ds))}`}</small
      >
      ${this.step?Ja([...gm.slice(0,-1),Od()],this.step):""}
      <button
        class="main"
        ?disabled=${this.works||h(this,gs)?.isPaying()||!s||!!n||!gt()}
      >
        ${this.works?gm[this.step||1]:o}
      </button>`},Tm=function(){let e=Number(y.balances?.cash??0),[s,n]=[Number(h(this,Ct)?.minimum??0),Number(h(this,Ct)?.fee??0)],o=Ot(this.amount)??0,l=o>=e&&!Number(y.balances?.locked),p=[[Hi>0,"Checking your last withdrawal\u2026"],[!o,"Enter an amount"],[o>e,"More than your cash"],[o<s&&!l,"Less than the minimum"],[o<=n,"Not more than the fee"],[ba()&&o-n<Number(y.status.vault.claimed_from),"Too little to arrive by itself"],[!gt(),"Open the wallet first"]].find(([m])=>m)?.[1];return d` <small>
        You can withdraw up to ${Q(Math.floor(e*100)/100)}.
        ${s?`The minimum is ${ll(s)}, or all of your cash.`:""}
        ${e>0&&e<s?`For all of it, enter ${Hs(e)}. Your agents must have none.`:""}
        ${Bv(Math.max(0,o-n))}
      </small>
      ${n?d`<p>The fee is ${ll(n)}.${p?"":d` You receive <b>${Q(o-n)}</b>.`}</p>`:""}
      <button class="main" ?disabled=${this.works||!h(this,Ct)||!!p}>
        ${this.works?"Confirm in your wallet":p??`Withdraw ${Q(o)}`}
      </button>`},va=new WeakMap,_m=function(){let[e,s]=[cs(),Xt()?.required];if(!e&&!s)return"";let n=(e?.period_seconds??0)*1e3/El,o=()=>{Rl(0).catch(l=>this.trouble=Ht(l))};return d`<div class="under">
      <h2>Trading limit</h2>
      <p>
        ${e?`${Q(e.budget)} ${n===1?"a day":`in ${Me(n*24)} hours`}, until ${cn(e.expires_at)}.`:"None is set. Your first order asks for one."}
        ${e&&(s?`${Q(e.remaining)} is left now.`:"This exchange does not enforce it yet.")}
      </p>
      <button @click=${ai}>${e?"Change or renew":"Set a limit"}</button>
      ${e&&d`<button @click=${o}>${s?"End it and cancel its orders":"End it"}</button>`}
    </div>`},xm=function(){let e=h(this,br);return e.length?d`<div class="under">
      <h2>On its way to you</h2>
      ${e.map(s=>{let n={requested:0,batched:0,queued:1,payable:2}[s.state],o=["In the next payout",s.payable_at?`Safety wait until ${dd(s.payable_at)}`:"Safety wait","Paid to your wallet"];return d`<p><b>${Q(s.amount)}</b></p>
          ${Ja(o,n)}
          ${s.automatic?d`<small>It arrives by itself. You can close this page.</small>`:""}
          ${s.state==="payable"&&!s.automatic?d`<button class="main" ?disabled=${this.works||!gt()} @click=${()=>k(this,ue,Rm).call(this,s)}>Have ${Q(s.amount)} paid</button>`:""}`})}
    </div>`:""},Em=function(){return h(this,xn).length?d`<div class="under" aria-live="polite">
      <h2>Arrived in your wallet</h2>
      ${h(this,xn).slice(0,Yv).map(({amount:e,transaction:s})=>d`<p>
              <b>${Q(e)}</b> <small title=${s}>Transaction ${Fs(s)}</small>
            </p>`)}
    </div>`:""},Rm=async function({id:e}){this.trouble=this.done="",this.works=!0,await Md(gt(),`/v1/withdrawals/${e}/claim`,{}).catch(s=>this.trouble=Ht(s)),this.works=!1,await k(this,ue,ya).call(this)},T([D()],Ls.prototype,"tab",2),T([D()],Ls.prototype,"amount",2),T([D()],Ls.prototype,"step",2),T([D()],Ls.prototype,"works",2),T([D()],Ls.prototype,"trouble",2),T([D()],Ls.prototype,"done",2),Ls=T([Z("money-panel")],Ls);var xu=864e5,zv={Day:xu,Week:7*xu,Month:30*xu,All:1/0},Gv={Day:"Day",Week:"Week",Month:"Month",All:"All"},yr,vr,Co,wa,Am,Ki=class extends X{constructor(){super(...arguments);x(this,wa);this.range="All";x(this,yr,[]);x(this,vr,new mt(async()=>{let e=Le();return{now:e,...await De(`/v1/profit?from=${Math.max(0,e-zv[this.range])}`)}}));x(this,Co,({kind:e})=>{if(e!=="fill"&&e!=="payout"||h(this,yr).length>1)return;let s=()=>{h(this,yr).shift(),h(this,vr).start()};h(this,yr).push(setTimeout(s,Qo),setTimeout(s,5*Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(h(this,Co)),h(this,vr).start(),h(this,Co).call(this,{kind:"fill"})}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(h(this,Co)),h(this,yr).splice(0).forEach(clearTimeout)}render(){return d`<section class="panel profit" aria-label="Realized profit">
      ${h(this,vr).show(e=>k(this,wa,Am).call(this,e),2)}
    </section>`}};yr=new WeakMap,vr=new WeakMap,Co=new WeakMap,wa=new WeakSet,Am=function({data:e,now:s}){let n=Number(e[0]?.[1]??0),o=[],l=(m,v)=>o.push([Math.max(m,(o.at(-1)?.[0]??0)+1),v]);for(let[m,v]of e)o.length&&l(m-1,o.at(-1)[1]),l(m,Number(v)-n);let{text:c,tone:p}=Mt(o.at(-1)?.[1]??0);return o.length&&l(s,o.at(-1)[1]),d`<div class="bar">
        <dl class="totals">
          <div>
            <dt>Realized profit, after fees</dt>
            <dd class=${p}>${c}</dd>
          </div>
        </dl>
        ${bt("profit-range","Time shown",Gv,this.range,m=>{this.range=m,h(this,vr).start()})}
      </div>
      ${e.length>1?d`<price-chart .scale=${yh} .lines=${[{name:"Profit",chosen:!0,points:o}]}></price-chart>`:d`<small>Profit counts here when you sell shares or they are paid out.</small>`}`},T([D()],Ki.prototype,"range",2),Ki=T([Z("profit-chart")],Ki);var Mm=gl(class extends bl{constructor(t){if(super(t),t.type!==Ks.PROPERTY&&t.type!==Ks.ATTRIBUTE&&t.type!==Ks.BOOLEAN_ATTRIBUTE)throw Error("The `live` directive is not allowed on child or event bindings");if(!xd(t))throw Error("`live` bindings can only contain a single expression")}render(t){return t}update(t,[r]){if(r===Un||r===Ts)return r;let e=t.element,s=t.name;if(t.type===Ks.PROPERTY){if(r===e[s])return Un}else if(t.type===Ks.BOOLEAN_ATTRIBUTE){if(!!r===e.hasAttribute(s))return Un}else if(t.type===Ks.ATTRIBUTE&&e.getAttribute(s)===r+"")return Un;return yl(t),r}});var Nm="/v1/privacy",qi,En,$a,Om,Lo=class extends X{constructor(){super(...arguments);x(this,$a);this.trouble="";x(this,qi);x(this,En,new mt(()=>De(Nm)))}willUpdate(){let e=y.session?.account;e!==h(this,qi)&&(C(this,qi,e),h(this,En).value=void 0,e&&h(this,En).start())}render(){let e=h(this,En).value;if(!e)return"";let s=this.asked??e.public_positions;return d`<label class="option"
        ><input
          type="checkbox"
          .checked=${Mm(s)}
          ?disabled=${this.asked!==void 0}
          @change=${()=>k(this,$a,Om).call(this,!s)}
        /><span
          ><b>Make my positions public</b><br /><small
            >Anybody who knows your wallet’s address can then see your shares, their cost and their profit. Bots written
            for Polymarket need this.</small
          ></span
        ></label
      >
      ${this.trouble&&d`<p class="down" role="alert">${this.trouble}</p>`}`}};qi=new WeakMap,En=new WeakMap,$a=new WeakSet,Om=async function(e){this.trouble="",this.asked=e;try{h(this,En).value=await ln(Nm,{public_positions:e})}catch(s){this.trouble=Pt(je(s)),await h(this,En).start()}this.asked=void 0},T([D()],Lo.prototype,"trouble",2),T([D()],Lo.prototype,"asked",2),Lo=T([Z("public-positions")],Lo);var Jv=1e4,Pm=({subaccount:t})=>Number(t.cash)+Number(t.positions_value),Eu=()=>{ut().catch(()=>{})},Bi,Rn,Do,Io,Wo,zi,Xs,Ru,Cm,Lm,ji=class extends X{constructor(){super(...arguments);x(this,Xs);this.tab="positions";x(this,Bi);x(this,Rn,[]);x(this,Do,null);x(this,Io,new mt(()=>k(this,Xs,Ru).call(this,null)));x(this,Wo);x(this,zi,({kind:e})=>{e==="transfer"&&Eu(),!(this.tab!=="history"||h(this,Wo))&&C(this,Wo,setTimeout(()=>{C(this,Wo,void 0),h(this,Io).start()},Qo))})}connectedCallback(){super.connectedCallback(),y.listeners.add(h(this,zi)),Xt()&&Eu(),C(this,Bi,setInterval(()=>document.hidden||!As()?.some(Pm)||Eu(),Jv))}disconnectedCallback(){super.disconnectedCallback(),y.listeners.delete(h(this,zi)),clearInterval(h(this,Bi))}render(){Zt("Portfolio");let{session:e,balances:s,positions:n,orders:o}=y;if(e&&!e.address)return d`<h1>Portfolio</h1>
        <p class="empty">
          ${me?"Join or log in":"Connect a wallet"} to see your shares, orders and cash.<br /><br />
          <button class="main" @click=${()=>this.dispatchEvent(new Event("connect",{bubbles:!0}))}>
            ${me?"Join":"Connect wallet"}
          </button>
        </p>`;me&&qs().catch(()=>{});let l=[...n,...o,...h(this,Rn)].flatMap(({market:R})=>R??[]);y.learn(l).catch(()=>{});let c=n.flatMap(Qv),p=c.reduce((R,{held:F,now:O,paid:ee})=>R+F*(O??ee??0),0),m=c.reduce((R,{held:F,now:O,paid:ee})=>R+(O!==null&&ee!==null?F*(O-ee):0),0),v=(As()??[]).reduce((R,F)=>R+Pm(F),0),g=c.some(({paid:R})=>R!==null),{text:w,tone:E}=Mt(m,Be),[M,S,H]=[s?.cash,s?.locked,s?.withdrawing].map(Number),Y=(R,F,O="")=>d`<div>
        <dt>${R}</dt>
        <dd class=${O}>${s||!e?.account?F:"\u2013"}</dd>
      </div>`;return d`<div class="split">
      <div>
        <section>
          <div class="bar">
            <h1>Portfolio</h1>
            ${e?.address?d`<small>Wallet ${Fs(e.address)} · <a href="/account">Your account</a> · <a href="/agents">Your agents</a> · <button class="plain link" @click=${ga}>Log out</button></small>`:""}
          </div>
          <dl class="totals">
            ${Y("All together",Be((M||0)+(S||0)+(H||0)+p+v),"live")}
            ${Y("Cash to trade with",Be(M||0))} ${Y("Set aside in orders",Be(S||0))}
            ${v?Y("With your agents",Be(v)):""}
            ${g?Y("Profit on your shares",w,`${E} live`):""}
          </dl>
          ${e?.account&&y.status?.history?d`<profit-chart></profit-chart>`:""}
          ${Br("portfolio","Portfolio",{positions:`Positions ${c.length||""}`,orders:`Open orders ${o.length||""}`,history:"History"},this.tab,R=>k(this,Xs,Cm).call(this,R))}
          <div id="portfolio-panel" role="tabpanel" tabindex="0" aria-labelledby="portfolio-${this.tab}">
            ${{positions:()=>Zv(c),orders:()=>d`<open-orders></open-orders>`,history:()=>y.status?.history?h(this,Io).show(()=>k(this,Xs,Lm).call(this)):d`<p class="empty">This exchange keeps no history.</p>`}[this.tab]()}
          </div>
          ${this.tab==="positions"&&!me?d`<public-positions></public-positions>`:""}
        </section>
      </div>
      ${me?d`<play-panel></play-panel>`:d`<money-panel></money-panel>`}
      ${e?.account?qr(e.account,d`<rewards-panel></rewards-panel>`):""}
    </div>`}};Bi=new WeakMap,Rn=new WeakMap,Do=new WeakMap,Io=new WeakMap,Wo=new WeakMap,zi=new WeakMap,Xs=new WeakSet,Ru=async function(e){let{data:s,next_cursor:n}=await De(`/v1/activity${e?`?cursor=${encodeURIComponent(e)}`:""}`);return C(this,Rn,e?[...h(this,Rn),...s]:s),C(this,Do,n),this.requestUpdate(),!0},Cm=function(e){this.tab=e,e==="history"&&h(this,Io).start()},Lm=function(){return h(this,Rn).length?d`<table class="wide">
        <thead>
          <tr>
            <th>What</th>
            <th>Cash</th>
          </tr>
        </thead>
        <tbody>
          ${h(this,Rn).map(e=>d`<tr>
                <td>${ew(e)}<small>${Ys(e.time)}</small></td>
                <td>${Mt(e.amount,Be).text}</td>
              </tr>`)}
        </tbody>
      </table>
      ${h(this,Do)?d`<p class="empty"><button @click=${()=>k(this,Xs,Ru).call(this,h(this,Do))}>Show more</button></p>`:""}`:d`<p class="empty">
        Nothing yet. Every trade, payout${me?" and grant":", deposit and withdrawal"} is shown here.
      </p>`},T([D()],ji.prototype,"tab",2),ji=T([Z("portfolio-page")],ji);function Qv(t){let r=y.markets.get(t.market),e=r&&y.fresh(r),s=Number(t.yes)&&Number(t.no);return["yes","no"].filter(n=>Number(t[n])).map(n=>{let o=(e&&yd(e,n))??(s?"0.5":null);return{market:t.market,outcome:n,held:Number(t[n]),paid:s||!t.average_price?null:Number(t.average_price),now:o?Number(o):null}})}function Zv(t){return t.length?d`<table class="wide">
    <thead>
      <tr>
        <th>Your answer</th>
        <th class="far">If right</th>
        <th>Worth now</th>
        <th><span class="hidden">Sell</span></th>
      </tr>
    </thead>
    <tbody>
      ${t.map(({market:r,outcome:e,held:s,paid:n,now:o})=>{let l=n!==null&&o!==null?Mt(s*(o-n),Be):void 0,c=y.markets.get(r),p=c&&y.fresh(c),m=p&&He(p),v=p&&!m&&bd(p,e),g=[m&&Rs(p),n!==null&&`bought at ${Ur(n)}`,o!==null&&v&&`now ${Ur(o)}`,o!==null&&!v&&p?.last_price&&!p.result&&`last traded at ${Ur(o)}`,p&&!m&&!v&&"nobody buys at the moment"];return d`<tr>
          <td>
            ${ko(c,e,s)} ${$n(c)}<small>${g.filter(Boolean).join(", ")}</small>
          </td>
          <td class="far">${Be(s)}</td>
          <td>
            <b class="live">${o===null?"\u2013":Be(s*o)}</b
            >${l&&d`<small class=${l.tone}>${l.text}</small>`}
          </td>
          <td>
            ${m?"":d`<a class="button" href=${`/events/${c?.event??""}?market=${r}&side=${e}&deal=sell`}>Sell</a>`}
          </td>
        </tr>`})}
    </tbody>
  </table>`:d`<p class="empty">You hold no shares yet. <a href="/">Find an event</a></p>`}var Xv={get deposit(){return me?"Play money":"Deposit"},fee_received:"Fee received",transfer:"Transfer",split:"Cash became YES and NO",merge:"YES and NO became cash",convert:"NO became cash and other answers",merge_outcomes:"YES of all answers became cash",shares_moved:"Shares moved",brought_forward:"From before this history"};function ew({kind:t,side:r,outcome:e,shares:s,price:n,market:o,amount:l}){let c=o?y.markets.get(o):void 0;return t==="withdrawal"?me?"Taken back after a cancelled question":Number(l)>0?"Withdrawal came back":y.session?.address?`Withdrawal to ${Fs(y.session.address)}`:"Withdrawal":t==="redeem"?d`${tw(c,n,s,l)} ${$n(c)}`:t==="fill"&&e&&s&&n?d`${r==="buy"?"Bought":"Sold"} ${ko(c,e,s)} at ${Nt(n)}
    ${$n(c)}`:d`${Xv[t]??(Number(l)<0?"Paid":"Received")} ${$n(c)}`}function tw(t,r,e,s){let n=Fn(r);return!n||!e?r?`Paid out at ${Nt(r)} for ${he(t,"yes")}`:"Paid out":Number(s)?d`Paid out ${ko(t,n,s)}`:d`Lost ${ko(t,n==="yes"?"no":"yes",e)}`}var sw=7,Sa=document.documentElement;Ye.theme&&(Sa.dataset.theme=Ye.theme);function nw(){Sa.dataset.theme=Ye.theme=Wd()?"light":"dark",Ut()}matchMedia("(prefers-color-scheme: dark)").addEventListener("change",un);var An,Dm,Im,Wm,ka=class extends X{constructor(){super(...arguments);x(this,An)}connectedCallback(){this.replaceChildren(),super.connectedCallback(),this.addEventListener("click",Qd),this.addEventListener("connect",()=>{me?qs().then(({openDialog:e})=>e(),()=>{}):this.querySelector("connect-dialog")?.open()}),addEventListener("popstate",Ut),y.start()}render(){let[e="events"]=sc();Ri();let s=y.session?.scopes.includes("operator"),n=(o,l,c)=>d`<a href=${l} aria-current=${c?"page":Ts}>${o}</a>`;return d` <a class="skip" href="#main">Skip to the content</a>
      <header class="top">
        <a class="brand" href="/" aria-label="${jn.name}, all events">${Vd()}<span>${jn.name}</span></a>
        <nav aria-label="Main">
          ${n("Events","/",e==="events"||e==="series")}
          ${y.status?.history?n("Leaders","/leaderboard",e==="leaderboard"):""}
          ${s?n("Operator","/operator",e==="operator"):n("Portfolio","/portfolio",e==="portfolio")}
          ${s?"":d`<span class="far">${n("Agents","/agents",e==="agents")}</span>`}
          ${ep()}
        </nav>
        ${k(this,An,Dm).call(this)} ${k(this,An,Im).call(this)}
        <button class="theme" aria-label="Change theme" @click=${nw}></button>
      </header>
      <main id="main" tabindex="-1">
        ${rp()}${Ch()}<access-notice></access-notice><last-visit></last-visit>${k(this,An,Wm).call(this,e)}
      </main>
      ${Ud()}
      <connect-dialog></connect-dialog>
      <page-notices></page-notices>`}};An=new WeakSet,Dm=function(){let{state:e,heard:s}=y.stream;e==="live"?delete Sa.dataset.connection:Sa.dataset.connection=e;let o={live:"Live",reconnecting:"Reconnecting",stale:`Prices ${Math.round((xe()-s)/1e3)} s old`}[e];return d`<span class="connection" role="status">${o}</span>`},Im=function(){let{session:e,balances:s}=y;if(!e)return"";if(e.scopes.includes("operator"))return d`<button class="plain link" @click=${ga}>Log out</button>`;if(me&&!e.account)return Ph();if(!e.address)return d`<button
        class="main"
        aria-label="Connect wallet"
        @click=${()=>this.dispatchEvent(new Event("connect"))}
      >
        Connect <span class="far">wallet</span>
      </button>`;let n=me&&me.length<=sw?me:"Cash";return d`<a class="cash" href="/portfolio"
      >${s?d`${n} <b>${Be(s.cash)}</b>`:Fs(e.address)}</a
    >`},Wm=function(e){let[,s]=sc();if(e==="events"&&s)return d`<event-page .slug=${s}></event-page>`;if(e==="series"&&s)return d`<event-page follows .slug=${s}></event-page>`;if(e==="leaderboard")return d`<leaderboard-page></leaderboard-page>`;if(e==="portfolio")return d`<portfolio-page></portfolio-page>`;if(e==="agents")return d`<agents-page></agents-page>`;if(e==="operator")return qn("operator",()=>import("./operator-page-MCZAMCSE.js"),()=>d`<operator-page></operator-page>`);if(e==="events")return d`<event-list></event-list>`;let n={...ru,...np};return Object.hasOwn(n,e)?n[e]():(Zt("Not found"),d`<h1>There is no such page</h1>
      <p><button @click=${()=>Gr("/")}>All events</button></p>`)},ka=T([Z("quorumbook-page")],ka);export{ka as Page};
