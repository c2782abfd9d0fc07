# The playground in JupyterLab's launcher. Jupyter checks the user, and then adds the playground's token.
import os
import secrets

token = secrets.token_hex(16)
lab = os.path.join(os.path.dirname(os.path.dirname(__file__)), "lab")
get_config().ServerProxy.servers.update({
    "playground": {
        "command": [lab, "play", "--no-browser", "--port", "{port}", "--proxy", "{base_url}playground/"],
        "environment": {"UNDERSTUDY_TOKEN": token},
        "request_headers_override": {"Authorization": "Bearer " + token},
        "timeout": 120,
        "launcher_entry": {"title": "Playground"},
    }
})
