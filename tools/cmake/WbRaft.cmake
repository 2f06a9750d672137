# The target wb_raft links libraft. If the package has a static archive, that is linked, and three of its
# functions are replaced: the checksum of the disk format (raft/libraft/crc.h), the write to a segment
# (raft/libraft/memory_append.h), and the closing of a segment's writer (raft/libraft/aio_end.h). Otherwise
# the shared library is linked unchanged. Its licence allows both.
add_library(wb_raft INTERFACE)
find_library(WB_RAFT_ARCHIVE NAMES libraft.a HINTS ${RAFT_LIBRARY_DIRS} ${RAFT_LIBDIR})
find_library(WB_LZ4 NAMES lz4) # what the archive needs beside libuv
if(WB_RAFT_ARCHIVE AND WB_LZ4)
  set(WB_RAFT_STATIC ON)
  target_include_directories(wb_raft INTERFACE ${RAFT_INCLUDE_DIRS})
  # The archive and raft/'s raft_wraps need each other.
  target_link_libraries(wb_raft INTERFACE
    "$<LINK_GROUP:RESCAN,${WB_RAFT_ARCHIVE},raft_wraps>" ${WB_LZ4} PkgConfig::UV Threads::Threads)
  target_link_options(wb_raft INTERFACE
    "LINKER:--wrap=byteCrc32" "LINKER:--wrap=UvOsIoDestroy" "LINKER:--wrap=UvWriterSubmit")
else()
  message(STATUS "libraft is linked as a shared library: its checksums are slower, "
                 "so are its writes to tmpfs, and it waits for the end of each segment")
  target_link_libraries(wb_raft INTERFACE raft_wraps PkgConfig::RAFT)
endif()
