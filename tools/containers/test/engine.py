"""Containers from namespaces, in place of Docker and Kubernetes. Only for use inside the script `run`.

Each container has its own network, host name, mounts and processes. A bridge joins them. All share a private
/etc/hosts, which dnsmasq also serves on the bridge, because HAProxy follows only a name server."""
import itertools
import os
import shutil
import signal
import subprocess
import time
from pathlib import Path

PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
GATEWAY = "192.0.2.1"


def run(*command, **options):
    return subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, text=True,
                          **options).stdout


def until(what, condition):
    deadline = time.monotonic() + 90
    while not (result := condition()):
        assert time.monotonic() < deadline, f"waited in vain for: {what}"
        time.sleep(0.05)
    return result


class Engine:
    def __init__(self, folder, kind, source):
        assert os.getpid() == 1, "use the script run"
        self.folder, self.names, self.numbers, self.dnsmasq = folder, {}, itertools.count(10), None
        self.path = PATH
        self.root = source if kind == "image" else Path("/")
        if kind == "build":  # a copy, because the containers' user may not be allowed into the build folder
            (folder / "bin").mkdir()
            for program in ("wbnode", "wbclient"):
                shutil.copy(source / program, folder / "bin")
            self.path = f"{folder}/bin:{PATH}"
        else:
            run("mount", "--bind", self.root, self.root)
            run("mount", "--rbind", "/dev", self.root / "dev")
        run("mount", "-t", "tmpfs", "tmpfs", "/run")
        run("ip", "-batch", "-", input=f"link set lo up\nlink add bridge0 type bridge\n"
            f"address add {GATEWAY}/24 dev bridge0\nlink set bridge0 address 02:00:00:00:00:01 up\n")
        (folder / "resolv.conf").write_text(f"nameserver {GATEWAY}\n")
        self.publish({})
        for root, file in itertools.product({Path("/"), self.root}, ("hosts", "resolv.conf")):
            (root / "etc" / file).exists() or (root / "etc" / file).touch()
            run("mount", "--bind", folder / file, root / "etc" / file)
        self.dnsmasq = self.spawn("dnsmasq", [
            "dnsmasq", "--keep-in-foreground", "--conf-file=/dev/null", "--no-resolv", "--local=/#/",
            "--log-facility=-"])
        until("dnsmasq", lambda: "read /etc/hosts" in (folder / "dnsmasq.log").read_text())

    def spawn(self, name, command, **options):
        with open(self.folder / f"{name}.log", "w") as log:
            return subprocess.Popen(list(map(str, command)), stdout=log, stderr=log, **options)

    def publish(self, names):
        """Set the addresses of names; None takes a name away."""
        self.names.update(names)
        lines = [f"{address} {name}\n" for name, address in self.names.items() if address]
        # One write of a fixed size, so that no reader sees an empty file.
        fd = os.open(self.folder / "hosts", os.O_WRONLY | os.O_CREAT, 0o644)
        os.write(fd, "".join(["127.0.0.1 localhost\n", *lines]).ljust(2048, "\n").encode())
        os.close(fd)
        if self.dnsmasq:
            self.dnsmasq.send_signal(signal.SIGHUP)


class Container:
    """Starts at once, with a new address, which is not published yet."""

    def __init__(self, engine, spec, volume, secrets=None):
        self.engine, self.spec = engine, spec
        number = next(engine.numbers)
        self.address, self.network = f"192.0.2.{number}", f"net{number}"
        run("ip", "-batch", "-", input=f"netns add {self.network}\n"
            f"link add {self.network} type veth peer name eth0 netns {self.network}\n"
            f"link set {self.network} master bridge0 up\n")
        run("nsenter", f"--net=/run/netns/{self.network}", "ip", "-batch", "-",
            input=f"link set lo up\naddress add {self.address}/24 dev eth0\nlink set eth0 up\n")
        volume.mkdir(exist_ok=True)
        os.chown(volume, *map(int, spec.user.split(":")))
        script = """
            root=$1; hostname "$2"
            attach() {
                mount -t tmpfs -o mode=755 tmpfs "$root${2%/*}"
                mkdir "$root$2"
                mount --bind "$1" "$root$2"
            }
            attach "$3" "$4"
            [ -z "$6" ] || attach "$5" "$6"
            [ "$root" = / ] || { mount -t proc proc "$root/proc"; mount -o remount,bind,ro "$root"; }
            shift 6; exec "$@"
        """
        name = f"{spec.hostname}-{self.network}"
        self.log = engine.folder / f"{name}.log"
        self.process = engine.spawn(name, [
            "nsenter", f"--net=/run/netns/{self.network}", "unshare", "--mount", "--uts", "--pid", "--fork",
            "--mount-proc", "sh", "-ec", script, "sh", engine.root, spec.hostname, volume, spec.volume,
            secrets, spec.secrets, *self.confined(spec.command)])

    def confined(self, command):
        user, group = self.spec.user.split(":")
        return ["chroot", self.engine.root, "setpriv", "--reuid", user, "--regid", group, "--clear-groups",
                "--no-new-privs", "--bounding-set=-all", "env", "-i", f"PATH={self.engine.path}",
                *(f"{name}={value}" for name, value in self.spec.env.items()), *command]

    def pid(self):
        return int(run("pgrep", "-P", self.process.pid))

    def execute(self, *command):
        """As `docker exec` does."""
        enter = ["nsenter", "--target", self.pid(), "--net", "--mount", "--uts", "--pid"]
        return subprocess.run(list(map(str, enter + self.confined(command))), text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)

    def logs(self, text):
        until(f"{text} in {self.log.name}", lambda: text in self.log.read_text())

    def wait(self):
        """Wait for the end, take the address away, and return the exit status."""
        status = self.process.wait(60)
        run("ip", "link", "delete", self.network)
        return status

    def stop(self, signal_number=signal.SIGTERM):
        os.kill(self.pid(), signal_number)
        return self.wait()
