"""Reads the Containerfile, compose.yaml and kubernetes.yaml as their engines do, as far as the test needs."""
import json
import re
from dataclasses import dataclass
from pathlib import Path

import yaml

FOLDER = Path(__file__).resolve().parents[1]


@dataclass
class Spec:
    """What an engine makes one container from."""
    hostname: str
    name: str  # in the name server
    command: list
    user: str
    env: dict
    volume: str
    secrets: str = ""  # where they are mounted


def image():
    """The instructions of the last stage."""
    stage = (FOLDER / "Containerfile").read_text().rsplit("\nFROM ", 1)[1]
    found = dict(re.findall(r"(?m)^(USER|VOLUME|ENTRYPOINT|CMD) (.*)", stage))
    return {**found, "ENTRYPOINT": json.loads(found["ENTRYPOINT"]), "CMD": json.loads(found["CMD"]),
            "ENV": dict(re.findall(r"(?m)^ENV (\w+)=(.*)", stage))}


def compose_services(dot_env):
    text = (FOLDER / "compose.yaml").read_text()
    text = re.sub(r"\$\{(\w+):-\$\{(\w+)\}\}", lambda m: dot_env.get(m[1]) or dot_env[m[2]], text)
    return yaml.safe_load(re.sub(r"\$\{(\w+):\?[^}]*\}", lambda m: dot_env[m[1]], text))["services"]


def compose_spec(name, service):
    base = image()
    (volume,) = service["volumes"]
    return Spec(service["hostname"], name, base["ENTRYPOINT"] + service.get("command", base["CMD"]),
                base["USER"], {**base["ENV"], **service["environment"]}, volume.split(":")[1])


def kubernetes_objects():
    documents = yaml.safe_load_all((FOLDER / "kubernetes.yaml").read_text())
    return {(d["kind"], d["metadata"]["name"]): d for d in documents}


def pod_spec(stateful_set, namespace, ordinal):
    base, pod = image(), stateful_set["spec"]["template"]["spec"]
    (container,) = pod["containers"]
    env = {}
    for variable in container["env"]:
        if "valueFrom" in variable:
            assert variable["valueFrom"] == {"fieldRef": {"fieldPath": "metadata.namespace"}}
        value = variable.get("value", namespace)
        env[variable["name"]] = re.sub(r"\$\((\w+)\)", lambda m: env[m[1]], value)
    mounts = {mount["name"]: mount["mountPath"] for mount in container["volumeMounts"]}
    (claim,), (secrets,) = stateful_set["spec"]["volumeClaimTemplates"], pod["volumes"]
    hostname = f"{stateful_set['metadata']['name']}-{ordinal}"
    return Spec(hostname, f"{hostname}.{stateful_set['spec']['serviceName']}.{namespace}.svc",
                base["ENTRYPOINT"] + container["args"],
                "{runAsUser}:{runAsGroup}".format(**pod["securityContext"]), {**base["ENV"], **env},
                mounts[claim["metadata"]["name"]], mounts[secrets["name"]])
