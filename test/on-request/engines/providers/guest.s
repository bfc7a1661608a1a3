# A guest that fits into a boot sector. The guest fills 8 MiB with random numbers and halts, so that a snapshot of its memory
# has a size that can be measured.
.code16
  cli
  in $0x92, %al                 # Switches on the address line 20, for the memory above 1 MiB.
  or $2, %al
  out %al, $0x92
  lgdt descriptors
  mov %cr0, %eax
  inc %eax
  mov %eax, %cr0
  mov $8, %bx
  mov %bx, %es
  mov $0x100000, %edi
1:imul $1664525, %eax
  add $1013904223, %eax
  addr32 stosl
  cmp $0x900000, %edi
  jb 1b
  hlt
descriptors:
  .word 15
  .long descriptors
  .word 0
  .quad 0x00cf92000000ffff      # A segment for data that covers all memory.
.org 510
  .word 0xaa55
