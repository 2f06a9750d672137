# Link-time optimisation for wbnode in optimised builds; it saves a tenth of a write's processor time. The
# archives also hold ordinary object code, so that the many test programs link quickly.
set(WB_LTO_COMPILE)
set(WB_LTO_LINK)
if(CMAKE_C_COMPILER_ID STREQUAL "GNU" AND CMAKE_BUILD_TYPE MATCHES "^Rel" AND NOT WB_SANITIZE)
  set(WB_LTO_COMPILE -flto=auto -ffat-lto-objects)
  set(WB_LTO_LINK -flto=auto)
  add_link_options(-fno-lto)
endif()

# wb_optimise_whole(NAME): link the program NAME with link-time optimisation.
function(wb_optimise_whole NAME)
  target_link_options(${NAME} PRIVATE ${WB_LTO_LINK})
endfunction()
