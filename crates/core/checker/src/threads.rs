//! Scoped threads, with a sequential fallback for WebAssembly, which has only one thread.

#[cfg(not(target_family = "wasm"))]
pub use std::thread::scope;

#[cfg(target_family = "wasm")]
pub use sequential::scope;

/// The interface of [`std::thread::scope`], on one thread.
#[cfg(target_family = "wasm")]
mod sequential {
    use std::convert::Infallible;

    /// Runs the task, and each job as soon as it is spawned.
    pub fn scope<T>(task: impl FnOnce(&Scope) -> T) -> T {
        task(&Scope)
    }

    pub struct Scope;

    impl Scope {
        pub fn spawn<T>(&self, job: impl FnOnce() -> T) -> JoinHandle<T> {
            JoinHandle(job())
        }
    }

    /// The result of a job that has already run.
    pub struct JoinHandle<T>(T);

    impl<T> JoinHandle<T> {
        pub fn join(self) -> Result<T, Infallible> {
            Ok(self.0)
        }
    }
}
