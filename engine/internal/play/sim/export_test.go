package sim

// For the tests that need package step, which imports this one.
const FileOperations, WaitedBytes = fileOperations, waitedBytes
