# The packages for Python and Node.js: see README.md.
foreach(package python-debian python-newest nodejs)
    string(REPLACE - _ name package_${package}_test)
    add_test(NAME ${name}
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR} ${package})
    set_tests_properties(${name} PROPERTIES LABELS cluster SKIP_RETURN_CODE 77 COST 40)
endforeach()
