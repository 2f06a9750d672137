#!/usr/bin/python3
"""No test runs kubernetes.yaml. So check that its parts fit each other, and compose.yaml, which is run."""
from pathlib import Path

import yaml

FOLDER = Path(__file__).resolve().parents[1]
compose = yaml.safe_load((FOLDER / "compose.yaml").read_text())["x-node"]["environment"]
specs = {(document["kind"], document["metadata"]["name"]): document["spec"]
         for document in yaml.safe_load_all((FOLDER / "kubernetes.yaml").read_text())}
stateful_set = specs["StatefulSet", "wbcache"]
(container,) = stateful_set["template"]["spec"]["containers"]
variables = {variable["name"]: variable.get("value") for variable in container["env"]}

# The same settings, except for names and secrets.
for name, value in compose.items():
    if name.startswith("WBNODE_") and name != "WBNODE_NODES" and f"{name}_FILE" not in variables:
        assert variables.get(name) == value, f"{name} differs"

assert stateful_set["podManagementPolicy"] == "Parallel"  # else the first pod waits for the others for ever
assert stateful_set["updateStrategy"] == {"type": "OnDelete"}  # else a change stops pods without a check
headless, service = specs["Service", stateful_set["serviceName"]], specs["Service", "wbcache"]
assert headless["publishNotReadyAddresses"] and headless["clusterIP"] == "None"
budget = specs["PodDisruptionBudget", "wbcache"]
for selector in (headless["selector"], service["selector"], budget["selector"]["matchLabels"]):
    assert selector == stateful_set["template"]["metadata"]["labels"]
assert {port["targetPort"] for port in service["ports"]} <= {port["name"] for port in container["ports"]}
