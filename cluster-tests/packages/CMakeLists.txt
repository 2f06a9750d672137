# The packages for Python and Node.js: see README.md.
foreach(package python nodejs)
    add_test(NAME package_${package}_test
             COMMAND /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/run.py ${CMAKE_BINARY_DIR} ${package})
    set_tests_properties(package_${package}_test PROPERTIES LABELS cluster COST 40)
endforeach()
