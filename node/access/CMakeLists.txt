wb_core(access_core recent_clients.c user.c)
target_link_libraries(access_core PUBLIC proto_core)

wb_shell(access_shell access.c password.c)
target_link_libraries(access_shell PUBLIC access_core proto_shell PkgConfig::UV
                      PRIVATE PkgConfig::CRYPT PkgConfig::SSL)
