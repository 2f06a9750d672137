# Writes wbnode.service and wbnode@.service. It runs at installation, because only then is the prefix known.
cmake_path(ABSOLUTE_PATH CMAKE_INSTALL_PREFIX OUTPUT_VARIABLE prefix)
cmake_path(APPEND prefix ${WB_SBINDIR} wbnode OUTPUT_VARIABLE WBNODE)
cmake_path(APPEND prefix ${WB_UNITDIR} OUTPUT_VARIABLE units)
set(INSTANCE "")
set(INSTANCE_FLAG "")
foreach(unit wbnode.service wbnode@.service)
  configure_file(${CMAKE_CURRENT_LIST_DIR}/wbnode.service.in $ENV{DESTDIR}${units}/${unit}
                 @ONLY NO_SOURCE_PERMISSIONS)
  list(APPEND CMAKE_INSTALL_MANIFEST_FILES ${units}/${unit})
  set(INSTANCE -%i)
  set(INSTANCE_FLAG " --instance %i")
endforeach()
