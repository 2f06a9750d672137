wb_shell(proto_resolver resolver.c)
target_link_libraries(proto_resolver PUBLIC Threads::Threads)

wb_shell(proto_name_lookup name_lookup.c)
target_link_libraries(proto_name_lookup PUBLIC proto_resolver proto_core PkgConfig::UV)
