<?php
// PHP's own sessions: see ../README.md. The php.ini comes from the manual.
require 'common.php';

session_start();
$visits = $_SESSION['visits'] = ($_SESSION['visits'] ?? 0) + 1;
if ($_SERVER['REQUEST_URI'] === '/calls') {
    session_regenerate_id(true);
    session_write_close();
    session_start();
    expect($visits, $_SESSION['visits']);
    session_destroy();
    session_start();
    expect([], $_SESSION);
    exit('ok');
}
session_write_close();
echo $visits;
