// Package controller is the controller of a cluster.
package controller
