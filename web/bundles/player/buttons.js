(t=>{const n=t[0];t[1].startButtons=function(t,o){n(".buttons button").forEach((n,c)=>{n.hidden=!1,n.onclick=()=>o.click(...t.buttons[c].map(([,...t])=>t))})}})(globalThis.player);
