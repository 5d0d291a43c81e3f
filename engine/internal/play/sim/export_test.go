package sim

// For the tests that need package client, which imports this one.
const FileOperations, WaitedBytes = fileOperations, waitedBytes
